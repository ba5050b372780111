package dev.grapevine.interop.lab;

import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.services.deliver.DeliverService;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.hyperledger.fabric.protos.orderer.DeliverResponse;

/** The lab's orderer as peers see it, with its keys; it looks at nothing that it puts into blocks. All of them are in memory. */
public final class HandmadeOrderer implements DeliverChain, AutoCloseable {
    private static final Duration ANY_TIME = Duration.ofHours(1);
    /** Half of what Go peers leave between two. */
    private static final Duration PING = Duration.ofSeconds(30);

    private final List<Block> blocks = new ArrayList<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final Executor threads = Thread::startVirtualThread;
    private final BlockSigner signer;
    private final Server server;
    private final Map<String, HandmadeOrderer> others = new ConcurrentHashMap<>();

    private HandmadeOrderer(Block genesis, SigningIdentity identity, NettyServerBuilder listener) throws IOException {
        signer = new BlockSigner(identity);
        blocks.add(genesis);
        server = listener.executor(threads)
                .permitKeepAliveTime(PING.toSeconds(), TimeUnit.SECONDS)
                .addService(new Blocks())
                .build()
                .start();
    }

    private HandmadeOrderer(Block genesis, HandmadeOrderer first) {
        signer = first.signer;
        server = first.server;
        blocks.add(genesis);
    }

    private static NettyServerBuilder listener(int port) {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    }

    /** Begins the channel anew from its genesis block, and listens. */
    public static HandmadeOrderer start(FabricNetwork network, int port) {
        Organisation orderers = network.orderers();
        TlsCredentials tls = orderers.tlsOf("orderers", "orderer0");
        try {
            return new HandmadeOrderer(
                    Block.parseFrom(Files.readAllBytes(network.genesis())),
                    orderers.identity(orderers.folder()
                            .resolve("orderers/orderer0." + orderers.domain())
                            .resolve("msp")),
                    listener(port)
                            .sslContext(GrpcSslContexts.configure(SslContextBuilder.forServer(tls.keyManager()))
                                    .build()));
        } catch (IOException e) {
            throw new UncheckedIOException("the handmade orderer cannot start", e);
        }
    }

    /** Begins a channel that is not the lab's, and listens without TLS. */
    public static HandmadeOrderer start(Block genesis, SigningIdentity identity, int port) throws IOException {
        return new HandmadeOrderer(genesis, identity, listener(port));
    }

    /** Begins another channel on the same port. */
    public HandmadeOrderer begin(String channel, Block genesis) {
        HandmadeOrderer other = new HandmadeOrderer(genesis, this);
        others.put(channel, other);
        return other;
    }

    /** Serves a block that another orderer has signed as the next one. */
    public void add(Block block) {
        synchronized (blocks) {
            blocks.add(block);
        }
        listeners.forEach(Runnable::run);
    }

    /** Makes the next block. */
    public void order(List<ByteString> entries) {
        synchronized (blocks) {
            Block last = blocks.get(blocks.size() - 1);
            blocks.add(signer.make(blocks.size(), BlockHash.ofHeader(last.getHeader()), entries, 0));
        }
        listeners.forEach(Runnable::run);
    }

    private final class Blocks extends AtomicBroadcastGrpc.AtomicBroadcastImplBase
            implements DeliverService.Responses<DeliverResponse> {
        private final DeliverService<DeliverResponse> service = new DeliverService<>(
                channel -> Optional.of(others.getOrDefault(channel, HandmadeOrderer.this)),
                this,
                new DeliverService.Limits(Clock.systemUTC(), ANY_TIME, false),
                threads);

        @Override
        public StreamObserver<Envelope> deliver(StreamObserver<DeliverResponse> client) {
            return service.serve(client, () -> ByteString.EMPTY);
        }

        @Override
        public DeliverResponse status(Status status) {
            return DeliverResponse.newBuilder().setStatus(status).build();
        }

        @Override
        public DeliverResponse block(Block block) {
            return DeliverResponse.newBuilder().setBlock(block).build();
        }
    }

    @Override
    public long height() {
        synchronized (blocks) {
            return blocks.size();
        }
    }

    @Override
    public Block block(long number) {
        synchronized (blocks) {
            return blocks.get((int) number);
        }
    }

    @Override
    public Runnable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    @Override
    public long configSequence() {
        return 0;
    }

    @Override
    public Optional<Rejection> authorise(SignedData seek) {
        return Optional.empty();
    }

    @Override
    public Optional<Instant> expiry(SignedData seek) {
        return Optional.of(Instant.MAX);
    }

    @Override
    public void close() {
        try {
            // The next orderer needs the port.
            server.shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
