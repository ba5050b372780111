package dev.grapevine.services.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Meters;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/** {@code protos.Deliver}: blocks, filtered blocks and blocks with private data as they are committed. */
public final class BlockEventService extends DeliverGrpc.DeliverImplBase {
    private final DeliverService<DeliverResponse> blocks;
    private final DeliverService<DeliverResponse> filteredBlocks;
    private final Optional<DeliverService<DeliverResponse>> blocksWithPrivateData;
    private final Supplier<ByteString> clientCertificateHash;

    /**
     * Serves block events.
     *
     * @param chains the chains to whole blocks of which {@code event/Block} gives access
     * @param filteredChains the same chains with {@code event/FilteredBlock}
     * @param privateData makes the responses of {@code DeliverWithPrivateData}; empty if private data is switched off
     * @param clientCertificateHash the hash of the TLS certificate of the call at hand
     */
    public BlockEventService(
            Function<String, Optional<DeliverChain>> chains,
            Function<String, Optional<DeliverChain>> filteredChains,
            Optional<PrivateDataResponses> privateData,
            DeliverService.Limits limits,
            Executor executor,
            Supplier<ByteString> clientCertificateHash,
            Meters meters) {
        this.blocks = new DeliverService<>(
                chains,
                responses(block -> DeliverResponse.newBuilder().setBlock(block)),
                limits,
                executor,
                new DeliverMetrics(meters, "block"));
        this.filteredBlocks = new DeliverService<>(
                filteredChains,
                responses(block -> DeliverResponse.newBuilder().setFilteredBlock(FilteredBlocks.of(block))),
                limits,
                executor,
                new DeliverMetrics(meters, DeliverMetrics.FILTERED));
        this.blocksWithPrivateData = privateData.map(responses -> new DeliverService<>(
                chains, responses, limits, executor, new DeliverMetrics(meters, "block_and_pvtdata")));
        this.clientCertificateHash = clientCertificateHash;
    }

    private static DeliverService.Responses<DeliverResponse> responses(Function<Block, DeliverResponse.Builder> wrap) {
        return new DeliverService.Responses<>() {
            @Override
            public DeliverResponse status(Status status) {
                return DeliverResponse.newBuilder().setStatus(status).build();
            }

            @Override
            public DeliverResponse block(Block block) {
                return wrap.apply(block).build();
            }
        };
    }

    @Override
    public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> client) {
        return blocks.serve(client, clientCertificateHash);
    }

    @Override
    public StreamObserver<Envelope> deliverFiltered(StreamObserver<DeliverResponse> client) {
        return filteredBlocks.serve(client, clientCertificateHash);
    }

    @Override
    public StreamObserver<Envelope> deliverWithPrivateData(StreamObserver<DeliverResponse> client) {
        if (blocksWithPrivateData.isPresent()) {
            return blocksWithPrivateData.get().serve(client, clientCertificateHash);
        }
        client.onError(io.grpc.Status.UNIMPLEMENTED
                .withDescription("private data is disabled on this peer; use Deliver, or ask another peer")
                .asRuntimeException());
        return new IgnoredRequests();
    }

    /** Ignores the requests that a client still sends on a call that was refused. */
    private static final class IgnoredRequests implements StreamObserver<Envelope> {
        @Override
        public void onNext(Envelope envelope) {
            // The call is over; gRPC drops it.
        }

        @Override
        public void onError(Throwable failure) {
            // The call is over.
        }

        @Override
        public void onCompleted() {
            // The call is over.
        }
    }
}
