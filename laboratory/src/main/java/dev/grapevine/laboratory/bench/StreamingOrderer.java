package dev.grapevine.laboratory.bench;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsProvider;
import dev.grapevine.laboratory.bench.rig.ChainGenerator;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;
import org.hyperledger.fabric.protos.orderer.SeekInfo;

/** Serves Deliver over TLS from a generator, as fast as the peer reads. It stores no block, and makes blocks again for a peer that reconnects. */
final class StreamingOrderer implements AutoCloseable {
    /** One header in this many is kept, and a stream resumes from the nearest one. */
    private static final int BLOCKS_PER_CHECKPOINT = 64;

    private final ChainGenerator generator;
    private final long height;
    private final Sending sending;
    private final ConcurrentNavigableMap<Long, BlockHeader> checkpoints = new ConcurrentSkipListMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final CompletableFuture<RuntimeException> failure = new CompletableFuture<>();
    private final Server server;

    /** Runs before a block is sent, and may hold it back. */
    interface Sending {
        void before(ChainGenerator.Made made) throws InterruptedException;
    }

    StreamingOrderer(ValidChains chains, ChainLoad load, Sending sending) throws IOException {
        this.generator = new ChainGenerator(chains, ValidChains.FIRST, load, chains.clients(load.clients()));
        this.height = load.height();
        this.sending = sending;
        BlockHeader genesis = Input.block(chains.genesis(ValidChains.FIRST)).getHeader();
        checkpoints.put(0L, genesis);
        generator.warmUp(genesis);
        Path tls = chains.network().orderer().tls();
        TlsCredentials own = TlsCredentials.ofFiles(tls.resolve("server.crt"), tls.resolve("server.key"));
        this.server = NettyServerBuilder.forAddress(chains.endpoint().toListen())
                .sslContext(TlsProvider.configure(SslContextBuilder.forServer(own.keyManager()))
                        .build())
                .permitKeepAliveTime(1, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .directExecutor()
                .addService(new AtomicBroadcastGrpc.AtomicBroadcastImplBase() {
                    @Override
                    public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> peer) {
                        return new Delivery((ServerCallStreamObserver<DeliverResponse>) peer);
                    }
                })
                .build()
                .start();
    }

    /** Throws what has stopped a stream, if anything has. */
    void check() {
        if (failure.isDone()) {
            throw new CommandFailure(
                    "the generator has failed: " + failure.join().getMessage(), failure.join());
        }
    }

    private final class Delivery implements StreamObserver<Envelope> {
        private final ServerCallStreamObserver<DeliverResponse> peer;
        private final Semaphore changes = new Semaphore(0);

        Delivery(ServerCallStreamObserver<DeliverResponse> peer) {
            this.peer = peer;
            peer.setOnReadyHandler(changes::release);
            peer.setOnCancelHandler(changes::release);
        }

        @Override
        public void onNext(Envelope request) {
            threads.execute(() -> {
                try {
                    SeekInfo seek = SeekInfo.parseFrom(
                            Payload.parseFrom(request.getPayload()).getData());
                    send(Math.max(1, seek.getStart().getSpecified().getNumber()));
                } catch (InterruptedException closed) {
                    Thread.currentThread().interrupt();
                } catch (InvalidProtocolBufferException e) {
                    failure.complete(new IllegalArgumentException(e));
                } catch (RuntimeException e) {
                    failure.complete(e);
                }
            });
        }

        private void send(long first) throws InterruptedException {
            BlockHeader last = checkpoints.lowerEntry(first).getValue();
            while (last.getNumber() + 1 < height && !peer.isCancelled()) {
                ChainGenerator.Made made = generator.next(last);
                last = made.block().getHeader();
                if (last.getNumber() % BLOCKS_PER_CHECKPOINT == 0) {
                    checkpoints.put(last.getNumber(), last);
                }
                if (last.getNumber() >= first) {
                    sending.before(made);
                    while (!peer.isReady() && !peer.isCancelled()) {
                        changes.acquire();
                    }
                    peer.onNext(
                            DeliverResponse.newBuilder().setBlock(made.block()).build());
                }
            }
        }

        @Override
        public void onError(Throwable cancellation) {
            // The cancel handler ends the thread that sends.
        }

        @Override
        public void onCompleted() {
            // The peer sends no further request, and still reads.
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        threads.shutdownNow();
    }
}
