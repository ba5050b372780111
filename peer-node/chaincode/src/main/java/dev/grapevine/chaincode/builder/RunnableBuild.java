package dev.grapevine.chaincode.builder;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Build;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.chaincode.server.PeerConnection;
import dev.grapevine.chaincode.server.Registration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A build whose chaincode is started by its builder's {@code run}, and then dials the peer. */
record RunnableBuild(PackageId id, KeptBuild kept, ExternalBuilder builder, LauncherContext context) implements Build {
    private static final PeerConnection.Tls NO_TLS =
            new PeerConnection.Tls(ByteString.EMPTY, ByteString.EMPTY, ByteString.EMPTY);

    @Override
    public SortedMap<String, ByteString> databaseFiles(ChaincodePackage source) throws IOException {
        return kept.databaseFiles();
    }

    @Override
    public Instance start() throws IOException {
        Registration registration = context.server().expect(id);
        try {
            return run(registration);
        } catch (IOException e) {
            String reason = "builder '" + builder.name() + "' run failed to start: " + Printable.reason(e);
            registration.end(reason);
            throw new IOException(reason, e);
        }
    }

    private Instance run(Registration registration) throws IOException {
        Path launch = context.newScratchDirectory("fabric-run");
        BuilderProcess process;
        try {
            Path file = launch.resolve("chaincode.json");
            Files.write(Files.createFile(file, PrivateFiles.ofFile(file)), describe(registration.connection()));
            process = BuilderProcess.start(builder, "run", List.of(kept.output(), launch), context);
        } catch (IOException e) {
            Directories.discard(launch);
            throw e;
        }
        CompletableFuture<?> unused = process.status()
                .whenComplete((status, failure) -> registration.exited(exit(status == null ? -1 : status)));
        unused = registration.ready().thenRunAsync(process::noteDescendants, context.threads());
        return new Running(registration, process, launch, context.threads());
    }

    private byte[] describe(PeerConnection peer) throws IOException {
        PeerConnection.Tls tls = peer.tls().orElse(NO_TLS);
        return JsonText.of(Map.of(
                "chaincode_id", id.text(),
                "peer_address", peer.address().toString(),
                "client_cert", tls.certificate().toStringUtf8(),
                "client_key", tls.key().toStringUtf8(),
                "root_cert", tls.ca().toStringUtf8(),
                "mspid", peer.mspId()));
    }

    /** The output of {@code run} stays out of this text, since any client can read it and a script may print its secrets. */
    private String exit(int status) {
        String fabric = status == 0
                ? "container exited with 0"
                : "failed to wait on container exit: builder '" + builder.name() + "' run failed: exit status "
                        + status;
        return fabric + "; the output of run is in the peer's log";
    }

    private record Running(Registration registration, BuilderProcess process, Path launch, Executor threads)
            implements Instance {
        @Override
        public CompletableFuture<ChaincodeStream> ready() {
            return registration.ready();
        }

        @Override
        public CompletableFuture<Void> stop(String reason) {
            registration.withdraw(reason);
            // A shim exits when its stream ends, so the signal comes first, or the chaincode's own handler would never
            // run.
            process.terminate();
            registration.end(reason);
            // The next launch has a directory of its own, and need not wait for the disk.
            threads.execute(() -> Directories.discard(launch));
            return CompletableFuture.completedFuture(null);
        }
    }
}
