package dev.grapevine.bank.contract;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSupportGrpc;

/**
 * The chaincode of an external builder. The peer starts a real process, which passes its {@code chaincode.json} to this class over a socket. A
 * shim in the test's JVM then dials the peer in its place. Each ends the other: the shim disconnects when the process dies, and the process exits
 * when the shim's stream ends.
 */
public final class LaunchedShims {
    /** Connects a shim: takes the messages to the peer, and returns the receiver of the peer's messages. */
    interface Shim {
        StreamObserver<ChaincodeMessage> connect(StreamObserver<ChaincodeMessage> peer) throws IOException;
    }

    private static final String RUN = """
        exec 3<>/dev/tcp/127.0.0.1/%d || exit
        printf '%%s\\n' $$ "$(<"$2/chaincode.json")" >&3
        read -r <&3
        """;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket server;
    private final Shim shim;
    private volatile Optional<ProcessHandle> process = Optional.empty();

    LaunchedShims(int port, Shim shim) throws IOException {
        this.shim = shim;
        this.server = new ServerSocket(port, 0, InetAddress.getLoopbackAddress());
        Object unused = threads.submit(() -> {
            while (true) {
                Socket launch = server.accept();
                Object unusedToo = threads.submit(() -> serve(launch));
            }
        });
    }

    /** Writes the builder, which accepts the packages of one chaincode and hands their launches to a port. */
    public static void writeBuilder(Path directory, String chaincode, int port) throws IOException {
        Path bin = Files.createDirectories(directory.resolve("bin"));
        Map<String, String> programs = Map.of(
                "detect",
                "grep -q '\"" + chaincode + "_' \"$2/metadata.json\"",
                "build",
                "",
                "run",
                RUN.formatted(port));
        for (Map.Entry<String, String> program : programs.entrySet()) {
            Files.setPosixFilePermissions(
                    Files.writeString(bin.resolve(program.getKey()), "#!/usr/bin/env bash\n" + program.getValue()),
                    PosixFilePermissions.fromString("rwx------"));
        }
    }

    private Void serve(Socket launch) throws IOException {
        try (launch) {
            BufferedReader lines = new BufferedReader(new InputStreamReader(launch.getInputStream(), UTF_8));
            Optional<ProcessHandle> own = ProcessHandle.of(Long.parseLong(lines.readLine()));
            process = own;
            ManagedChannel channel = dial(new ObjectMapper().readTree(lines.readLine()));
            try {
                Runnable exit = () -> own.ifPresent(ProcessHandle::destroy);
                Incoming incoming = new Incoming(new CompletableFuture<>(), exit);
                incoming.shim()
                        .complete(shim.connect(
                                ChaincodeSupportGrpc.newStub(channel).register(incoming)));
                if (!server.isClosed()) {
                    // Nothing more is sent, so this returns when the process has gone.
                    lines.transferTo(Writer.nullWriter());
                }
                return null;
            } finally {
                channel.shutdownNow();
            }
        }
    }

    private static ManagedChannel dial(JsonNode launch) {
        TlsCredentials own = TlsCredentials.ofPem(pem(launch, "client_cert"), pem(launch, "client_key"));
        return ClientChannels.to(
                        Endpoint.parse(launch.path("peer_address").asText()).value(),
                        ClientChannels.tls(
                                Optional.of(own.keyManager()),
                                TlsTrust.ofPem(List.of(pem(launch, "root_cert")))
                                        .servers()))
                .build();
    }

    private static ByteString pem(JsonNode launch, String field) {
        return ByteString.copyFromUtf8(launch.path(field).asText());
    }

    /** Sends SIGKILL to the process of the last launch; false if there is none. */
    boolean killProcess() {
        return process.filter(ProcessHandle::destroyForcibly).isPresent();
    }

    /** Kills the process, and makes every further launch fail. */
    void close() {
        try {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        killProcess();
        threads.shutdown();
    }

    /** The peer's messages, which may arrive before the shim has returned their receiver. */
    private record Incoming(CompletableFuture<StreamObserver<ChaincodeMessage>> shim, Runnable exit)
            implements StreamObserver<ChaincodeMessage> {
        @Override
        public void onNext(ChaincodeMessage message) {
            shim.join().onNext(message);
        }

        @Override
        public void onError(Throwable failure) {
            exit.run();
            shim.join().onError(failure);
        }

        @Override
        public void onCompleted() {
            exit.run();
            shim.join().onCompleted();
        }
    }
}
