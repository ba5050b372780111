package dev.grapevine.cli.client;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.SignedSnapshotRequest;
import org.hyperledger.fabric.protos.peer.SnapshotGrpc;
import org.hyperledger.fabric.protos.peer.SnapshotQuery;
import org.hyperledger.fabric.protos.peer.SnapshotRequest;

/** Calls of a peer's Snapshot service, as the {@code peer snapshot} command makes them. */
public record SnapshotClient(Connection connection) {
    private static final long TIMEOUT_SECONDS = 60;

    /**
     * Asks for a snapshot.
     *
     * @param block the last block of the snapshot; 0 for the last committed block
     */
    public void request(String channel, long block) {
        connection.call(() -> stub().generate(signed(request(block, channel))));
    }

    /** Takes a request back. */
    public void cancel(String channel, long block) {
        connection.call(() -> stub().cancel(signed(request(block, channel))));
    }

    /** The blocks after which snapshots are still to be taken. */
    public List<Long> pending(String channel) {
        ByteString query = SnapshotQuery.newBuilder()
                .setSignatureHeader(connection.requests().signatureHeader())
                .setChannelId(channel)
                .build()
                .toByteString();
        return connection.call(() -> stub().queryPendings(signed(query))).getBlockNumbersList();
    }

    private ByteString request(long block, String channel) {
        return SnapshotRequest.newBuilder()
                .setSignatureHeader(connection.requests().signatureHeader())
                .setChannelId(channel)
                .setBlockNumber(block)
                .build()
                .toByteString();
    }

    private SignedSnapshotRequest signed(ByteString request) {
        return SignedSnapshotRequest.newBuilder()
                .setRequest(request)
                .setSignature(connection.identity().sign(request))
                .build();
    }

    private SnapshotGrpc.SnapshotBlockingStub stub() {
        return SnapshotGrpc.newBlockingStub(connection.channel()).withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    }
}
