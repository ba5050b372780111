package dev.grapevine.interop.lab;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * An address where one peer answers proposals and another tells events: Fabric's commands take both from the same one, and our node
 * runs no chaincode.
 */
public final class SplitPeer implements AutoCloseable {
    private final ManagedChannel endorser;
    private final ManagedChannel events;
    private final Server server;

    /** Both peers are of the same organisation. */
    public SplitPeer(LabPeer endorser, LabPeer events) throws IOException {
        this.endorser = connect(endorser);
        this.events = connect(events);
        Path tls = events.organisation().peer("peer2").resolve("tls");
        this.server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .useTransportSecurity(
                        tls.resolve("server.crt").toFile(),
                        tls.resolve("server.key").toFile())
                .addService(new Proposals())
                .addService(new Events())
                .build()
                .start();
    }

    private static ManagedChannel connect(LabPeer peer) throws IOException {
        return NettyChannelBuilder.forTarget(peer.address())
                .sslContext(GrpcSslContexts.forClient()
                        .trustManager(peer.organisation().tlsAuthority().toFile())
                        .build())
                .build();
    }

    public String address() {
        return "localhost:" + server.getPort();
    }

    @Override
    public void close() {
        server.shutdownNow();
        endorser.shutdownNow();
        events.shutdownNow();
    }

    private final class Proposals extends EndorserGrpc.EndorserImplBase {
        @Override
        public void processProposal(SignedProposal proposal, StreamObserver<ProposalResponse> client) {
            EndorserGrpc.newStub(endorser).processProposal(proposal, client);
        }
    }

    private final class Events extends DeliverGrpc.DeliverImplBase {
        @Override
        public StreamObserver<Envelope> deliverFiltered(StreamObserver<DeliverResponse> client) {
            return DeliverGrpc.newStub(events).deliverFiltered(client);
        }
    }
}
