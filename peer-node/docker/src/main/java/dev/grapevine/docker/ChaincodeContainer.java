package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.Archive;
import dev.grapevine.chaincode.launch.CrashOutput;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.ProgramOutput;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.chaincode.server.PeerConnection;
import dev.grapevine.chaincode.server.Registration;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container of one launch. It replaces any container of the same name, such as a crashed one, or one that a Go peer
 * or a killed peer has left.
 *
 * <p>If a container loses its connection to the peer and does not exit within 2 s, the peer stops the container. Like a
 * crashed container, it stays until the next launch.
 */
record ChaincodeContainer(PackageId id, Names names, DockerSettings settings, Engine engine, LauncherContext context) {
    private static final Logger log = LoggerFactory.getLogger(ChaincodeContainer.class);

    /** How long a container that has lost its stream may take to exit, and its last output to arrive. */
    private static final long OUTPUT_SECONDS = 2;

    /** A file with TLS material, and the variable by which shims find it. */
    private record TlsFile(String variable, String name, Function<PeerConnection.Tls, ByteString> content) {
        String path() {
            return "/etc/hyperledger/fabric/" + name;
        }
    }

    private static final List<TlsFile> TLS_FILES = List.of(
            new TlsFile("CORE_TLS_CLIENT_KEY_PATH", "client.key", tls -> base64(tls.key())),
            new TlsFile("CORE_TLS_CLIENT_CERT_PATH", "client.crt", tls -> base64(tls.certificate())),
            new TlsFile("CORE_TLS_CLIENT_KEY_FILE", "client_pem.key", PeerConnection.Tls::key),
            new TlsFile("CORE_TLS_CLIENT_CERT_FILE", "client_pem.crt", PeerConnection.Tls::certificate),
            new TlsFile("CORE_PEER_TLS_ROOTCERT_FILE", "peer.crt", PeerConnection.Tls::ca));

    private static ByteString base64(ByteString pem) {
        return ByteString.copyFrom(Base64.getEncoder().encode(pem.toByteArray()));
    }

    Instance start(Platform platform) throws IOException {
        engine.stopAndRemove(names.container());
        Registration registration = context.server().expect(id);
        Optional<Exchange> attached = Optional.empty();
        try {
            create(platform, registration.connection());
            attached = attach();
            upload(registration.connection());
            engine.start(names.container());
            return new Running(this, registration, attached);
        } catch (IOException e) {
            attached.ifPresent(Exchange::close);
            registration.end(Printable.reason(e));
            remove();
            throw e;
        }
    }

    private void create(Platform platform, PeerConnection peer) throws IOException {
        List<String> environment = new ArrayList<>();
        environment.add("CORE_CHAINCODE_ID_NAME=" + id);
        environment.addAll(settings.environment());
        environment.add("CORE_PEER_TLS_ENABLED=" + peer.tls().isPresent());
        if (peer.tls().isPresent()) {
            TLS_FILES.forEach(file -> environment.add(file.variable() + "=" + file.path()));
        }
        environment.add("CORE_PEER_LOCALMSPID=" + peer.mspId());
        engine.create(
                names.container(),
                Map.of(
                        "Image", names.image(),
                        "Cmd", platform.startCommand(peer.address().toString()),
                        "Env", environment,
                        "AttachStdout", settings.attachStdout(),
                        "AttachStderr", settings.attachStdout(),
                        "HostConfig", settings.hostConfig()));
    }

    /** The output is always read, because the next launch replaces a crashed container and its log. */
    private Optional<Exchange> attach() {
        try {
            return Optional.of(engine.attach(names.container()));
        } catch (IOException e) {
            log.warn(
                    "Cannot read a container's output: container={} reason={}", names.container(), Printable.reason(e));
            return Optional.empty();
        }
    }

    /** The archive is not compressed, because Docker before 29.5.1 may run a decompressor of the container as root. */
    private void upload(PeerConnection peer) throws IOException {
        if (peer.tls().isPresent()) {
            ByteString.Output archive = ByteString.newOutput();
            try (TarFiles files = new TarFiles(archive)) {
                for (TlsFile file : TLS_FILES) {
                    files.add(file.path(), file.content().apply(peer.tls().get()));
                }
            }
            engine.upload(names.container(), "/", Archive.Packed.of(archive.toByteString()));
        }
    }

    private void remove() {
        try {
            engine.stopAndRemove(names.container());
        } catch (IOException e) {
            log.warn("Cannot remove a container: container={} reason={}", names.container(), Printable.reason(e));
        }
    }

    /** Stops the container if it still runs, leaves it for inspection, and says how it has ended. */
    private String halt() {
        String name = "container " + names.container();
        try {
            Engine.State state = engine.state(names.container());
            if (state.running()) {
                engine.stop(names.container());
                return name + " was still running, and the peer has stopped it; it stays until the next launch";
            }
            return name + " exited with status " + state.exitCode()
                    + (state.oomKilled() ? " (OOMKilled: it ran out of memory; see vm.docker.hostConfig.Memory)" : "")
                    + "; it stays until the next launch";
        } catch (IOException e) {
            return name + " cannot be inspected: " + Printable.reason(e);
        }
    }

    private static final class Running implements Instance {
        private final ChaincodeContainer container;
        private final Registration registration;
        private final ProgramOutput output;
        private final CompletableFuture<Void> outputEnded = new CompletableFuture<>();
        private final CompletableFuture<Void> exited = new CompletableFuture<>();
        private final CrashOutput crash = new CrashOutput();
        private final Future<?> watch;
        private volatile String ending = "";

        Running(ChaincodeContainer container, Registration registration, Optional<Exchange> attached) {
            this.container = container;
            this.registration = registration;
            Logger own = LoggerFactory.getLogger(
                    "peer.chaincode." + container.names().container());
            this.output = new ProgramOutput(line -> {
                if (container.settings().attachStdout()) {
                    own.info("{}", Printable.of(line));
                } else {
                    crash.add(line);
                }
            });
            FutureTask<Void> task = new FutureTask<>(() -> watch(attached), null);
            this.watch = task;
            container.context().threads().execute(task);
        }

        private void watch(Optional<Exchange> attached) {
            attached.ifPresent(this::readOutput);
            outputEnded.complete(null);
            try {
                int status = container.engine().awaitExit(container.names().container());
                exited.complete(null);
                registration.exited("container exited with " + status + "; its last output is in the peer's log");
            } catch (IOException e) {
                registration.exited("failed to wait on container exit: " + Printable.reason(e));
            }
        }

        private void readOutput(Exchange attached) {
            try (attached;
                    output) {
                Engine.copyOutput(attached, output);
            } catch (IOException e) {
                log.debug(
                        "A container's output has ended: container={} reason={}",
                        container.names().container(),
                        e.toString());
            }
        }

        @Override
        public CompletableFuture<ChaincodeStream> ready() {
            return registration.ready();
        }

        @Override
        public CompletableFuture<Void> stop(String reason) {
            registration.end(reason);
            return CompletableFuture.runAsync(
                            container::remove, container.context().threads())
                    .thenCompose(removed -> outputEnded.completeOnTimeout(null, OUTPUT_SECONDS, TimeUnit.SECONDS))
                    .thenRun(() -> watch.cancel(true));
        }

        @Override
        public CompletableFuture<Void> stopAfterFailure(String reason) {
            registration.end(reason);
            return exited.completeOnTimeout(null, OUTPUT_SECONDS, TimeUnit.SECONDS)
                    .thenRunAsync(
                            () -> ending = container.halt(), container.context().threads())
                    .thenCompose(halted -> outputEnded.completeOnTimeout(null, OUTPUT_SECONDS, TimeUnit.SECONDS))
                    .thenRun(() -> watch.cancel(true));
        }

        @Override
        public String lastOutput() {
            return Stream.concat(Stream.of(ending), crash.lines().stream().map(line -> "| " + line))
                    .collect(Collectors.joining("\n"));
        }
    }
}
