package dev.grapevine.laboratory.bench;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;

/** Checks that a peer has really done the work that was measured. */
final class Results {
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private Results() {}

    /** Fails if the peer has counted an invalid transaction since its start. */
    static void requireNoneInvalid(Peer peer) {
        long invalid = PeerStatus.invalidTransactions(peer.place().operationsPort());
        if (invalid > 0) {
            throw new CommandFailure(
                    "the peer found " + invalid + " transactions invalid, so the results are meaningless");
        }
    }

    /** Fails unless the peer has stored a private write set for each transaction of a block in the first channel. */
    static void requirePrivateData(Peer peer, long block) {
        SeekInfo.Builder seek = SeekInfo.newBuilder();
        seek.getStartBuilder().getSpecifiedBuilder().setNumber(block);
        seek.getStopBuilder().getSpecifiedBuilder().setNumber(block);
        try (Connection connection = peer.connect("Admin")) {
            BlockAndPrivateData stored = ClientCalls.blockingServerStreamingCall(
                            connection.channel(),
                            DeliverGrpc.getDeliverWithPrivateDataMethod(),
                            CallOptions.DEFAULT.withDeadlineAfter(PATIENCE),
                            connection.envelope(
                                    HeaderType.DELIVER_SEEK_INFO,
                                    ValidChains.FIRST.name(),
                                    seek.build().toByteString()))
                    .next()
                    .getBlockAndPrivateData();
            if (stored.getPrivateDataMapCount()
                    < Math.max(1, stored.getBlock().getData().getDataCount())) {
                throw new CommandFailure(
                        "the peer lacks private data of the last block, so the results are meaningless");
            }
        }
    }

    /** Fails unless the peer has found all transactions of a block in the first channel valid. */
    static void requireValid(Peer peer, long block) {
        try (Connection connection = peer.connect("Admin")) {
            // A peer's system chaincode refuses to return a block above an eighth of the heap.
            ByteString codes = BlockClient.ofPeer(connection)
                    .block(ValidChains.FIRST.name(), block)
                    .getMetadata()
                    .getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
            if (!codes.equals(ByteString.copyFrom(new byte[codes.size()]))) {
                throw new CommandFailure(
                        "the peer found the last transactions invalid, so the results are meaningless");
            }
        }
    }
}
