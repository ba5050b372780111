package dev.grapevine.chaincode.proposal;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.WireFormat;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.comm.grpc.admission.SpooledFile;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.proto.BoundedParser;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeInvocationSpec;
import org.hyperledger.fabric.protos.peer.ChaincodeProposalPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.lifecycle.InstallChaincodeArgs;

/** Reads a proposal that is too large for the heap. It must install a package, which stays in the file while everything around it is copied. */
public final class SpooledProposal {
    /** The fields that lead from a signed proposal to the package. */
    private static final List<Integer> PATH = List.of(
            SignedProposal.PROPOSAL_BYTES_FIELD_NUMBER,
            Proposal.PAYLOAD_FIELD_NUMBER,
            ChaincodeProposalPayload.INPUT_FIELD_NUMBER,
            ChaincodeInvocationSpec.CHAINCODE_SPEC_FIELD_NUMBER,
            ChaincodeSpec.INPUT_FIELD_NUMBER,
            ChaincodeInput.ARGS_FIELD_NUMBER,
            InstallChaincodeArgs.CHAINCODE_INSTALL_PACKAGE_FIELD_NUMBER);

    /** The index of the only repeated field in the path. */
    private static final int ARGUMENTS = 5;

    private static final int MAX_COPIED = 1 << 20;

    private final SpooledFile file;
    private final CodedInputStream input;

    /** The values of the fields in the path, as far as they have been found. */
    private final List<Archive.Packed> found = new ArrayList<>();

    private long copied;

    private SpooledProposal(SpooledFile file, InputStream content) {
        this.file = file;
        this.input = CodedInputStream.newInstance(content);
    }

    /**
     * Unpacks the proposal in a file; empty unless it is an installation outside of any channel.
     *
     * @throws ProposalException if the proposal is malformed
     */
    public static Optional<UnpackedProposal> unpack(SpooledFile file) throws IOException {
        try (InputStream content = file.content().openStream()) {
            SpooledProposal reader = new SpooledProposal(file, content);
            SignedProposal signed = BoundedParser.parse(reader.withoutPackage(0), SignedProposal.getDefaultInstance());
            if (reader.found.size() < PATH.size()) {
                return Optional.empty();
            }
            SpooledPackage spooled = new SpooledPackage(
                    file, reader.found.get(PATH.size() - 1), reader.found.get(0).sha256());
            return Optional.of(UnpackedProposal.unpack(signed, spooled)).filter(SpooledProposal::installs);
        } catch (InvalidProtocolBufferException noInstallation) {
            return Optional.empty();
        }
    }

    private static boolean installs(UnpackedProposal proposal) {
        return proposal.channel().isEmpty()
                && proposal.chaincode().equals(DefinitionKeys.LIFECYCLE)
                && proposal.arguments().size() == 2
                && proposal.function().equals("InstallChaincode");
    }

    /** Copies the message at a depth of the path. A second field of the path is refused, since it would replace the one whose digest is checked. */
    private ByteString withoutPackage(int depth) throws IOException {
        ByteString.Output bytes = ByteString.newOutput();
        CodedOutputStream output = CodedOutputStream.newInstance(bytes);
        for (int tag = input.readTag(); tag != 0; tag = input.readTag()) {
            int number = WireFormat.getTagFieldNumber(tag);
            int type = WireFormat.getTagWireType(tag);
            require(type == WireFormat.WIRETYPE_VARINT || type == WireFormat.WIRETYPE_LENGTH_DELIMITED);
            long value = input.readRawVarint64();
            boolean leads = number == PATH.get(depth) && (depth != ARGUMENTS || value > MAX_COPIED);
            if (type == WireFormat.WIRETYPE_VARINT) {
                charge(0);
                output.writeUInt64(number, value);
            } else if (leads) {
                require(found.size() == depth && value >= 0 && value <= file.size() - input.getTotalBytesRead());
                output.writeBytes(number, descend(depth, (int) value));
            } else {
                charge(value);
                output.writeByteArray(number, input.readRawBytes((int) value));
            }
        }
        output.flush();
        return bytes.toByteString();
    }

    private ByteString descend(int depth, int length) throws IOException {
        found.add(new Archive.Packed(
                length, file.content().slice(input.getTotalBytesRead(), length)::openBufferedStream));
        if (found.size() == PATH.size()) {
            input.skipRawBytes(length);
            return ByteString.EMPTY;
        }
        int outer = input.pushLimit(length);
        ByteString inner = withoutPackage(depth + 1);
        input.popLimit(outer);
        return inner;
    }

    private void charge(long length) throws InvalidProtocolBufferException {
        require(length >= 0 && length <= MAX_COPIED - copied);
        copied += length + 2 * Long.BYTES;
    }

    private static void require(boolean holds) throws InvalidProtocolBufferException {
        if (!holds) {
            throw new InvalidProtocolBufferException("the proposal is no installation");
        }
    }
}
