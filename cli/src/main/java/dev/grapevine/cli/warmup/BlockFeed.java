package dev.grapevine.cli.warmup;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;

/** Stands in for an ordering service. It stores nothing, and sends each new block to the first peer that has asked for blocks. */
final class BlockFeed extends AtomicBroadcastGrpc.AtomicBroadcastImplBase {
    private final CompletableFuture<StreamObserver<DeliverResponse>> leader = new CompletableFuture<>();
    private final BlockSigner signer;

    BlockFeed(BlockSigner signer) {
        this.signer = signer;
    }

    @Override
    public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> peer) {
        return new Listener<>(seek -> leader.complete(peer));
    }

    /** Sends the block that follows a header, and returns its own header. */
    BlockHeader send(BlockHeader last, List<ByteString> transactions)
            throws ExecutionException, InterruptedException, TimeoutException {
        Block block = signer.make(last.getNumber() + 1, BlockHash.ofHeader(last), transactions, 0);
        leader.get(ScratchNetwork.PATIENCE_SECONDS, TimeUnit.SECONDS)
                .onNext(DeliverResponse.newBuilder().setBlock(block).build());
        return block.getHeader();
    }
}
