package dev.grapevine.interop.chaincode;

import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.hyperledger.fabric.protos.peer.ChaincodeGrpc;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;

/** Serves the chaincode to all peers, which connect to it by themselves. */
final class ChaincodeServer implements AutoCloseable {
    static final int PORT = 17190;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final Server server;

    /** @param packageId what peers call the installed package */
    ChaincodeServer(String packageId) {
        try {
            server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), PORT))
                    // A message is only handed to the thread of its transaction.
                    .directExecutor()
                    .addService(new ChaincodeGrpc.ChaincodeImplBase() {
                        @Override
                        public StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) {
                            return PeerStream.open(packageId, peer, threads);
                        }
                    })
                    .build()
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot serve the chaincode", e);
        }
    }

    @Override
    public void close() {
        server.shutdownNow();
        threads.shutdownNow();
    }
}
