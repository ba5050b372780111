package dev.grapevine.cli.warmup;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;

/** Stands in for an ordering service. It stores no block, and sends each new one to the first peer that has asked for blocks. */
final class BlockFeed extends AtomicBroadcastGrpc.AtomicBroadcastImplBase {
    private final CompletableFuture<StreamObserver<DeliverResponse>> leader = new CompletableFuture<>();
    private final List<ByteString> batch = new ArrayList<>();
    private final BlockSigner signer;

    BlockFeed(BlockSigner signer) {
        this.signer = signer;
    }

    @Override
    public StreamObserver<Envelope> broadcast(StreamObserver<BroadcastResponse> gateway) {
        return new Listener<>(transaction -> {
            add(transaction);
            gateway.onNext(
                    BroadcastResponse.newBuilder().setStatus(Status.SUCCESS).build());
        });
    }

    private synchronized void add(Envelope transaction) {
        batch.add(transaction.toByteString());
    }

    private synchronized List<ByteString> cut() {
        List<ByteString> transactions = List.copyOf(batch);
        batch.clear();
        return transactions;
    }

    @Override
    public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> peer) {
        return new Listener<>(seek -> leader.complete(peer));
    }

    /** Sends the submitted transactions in the block that follows a header, and returns its own header. */
    BlockHeader send(BlockHeader last) throws ExecutionException, InterruptedException, TimeoutException {
        Block block = signer.make(last.getNumber() + 1, BlockHash.ofHeader(last), cut(), 0);
        leader.get(ScratchNetwork.PATIENCE_SECONDS, TimeUnit.SECONDS)
                .onNext(DeliverResponse.newBuilder().setBlock(block).build());
        return block.getHeader();
    }
}
