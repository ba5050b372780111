package dev.grapevine.chaincode.proposal;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.comm.grpc.admission.SpooledFile;

/**
 * The package in a request that is on the disk.
 *
 * @param request must be held for as long as the archive is read
 * @param proposalDigest SHA-256 of the bytes that the creator has signed, which include the package
 */
public record SpooledPackage(SpooledFile request, Archive.Packed archive, ByteString proposalDigest) {}
