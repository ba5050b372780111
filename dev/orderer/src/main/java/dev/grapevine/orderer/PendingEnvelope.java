package dev.grapevine.orderer;

import com.google.protobuf.ByteString;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;

/**
 * A transaction on its way into a block.
 *
 * @param entry the serialised common.Envelope as it will stand in the block
 * @param size what it counts against the limits of a block, in bytes
 * @param done told once whether the envelope was ordered
 */
record PendingEnvelope(ByteString entry, long size, Consumer<BroadcastResponse> done) {}
