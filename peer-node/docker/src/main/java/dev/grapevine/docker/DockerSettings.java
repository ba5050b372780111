package dev.grapevine.docker;

import dev.grapevine.base.settings.DockerKeys;
import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.server.LauncherContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How a peer uses Docker. The engine is first called when a package needs it.
 *
 * @param endpoint {@code vm.endpoint}: {@code unix:///PATH}, or {@code HOST:PORT} behind {@code tcp://}, {@code http://} or {@code https://}
 * @param networkId {@code peer.networkId}, the first part of all names
 * @param peerId {@code peer.id}, their second part
 * @param hostConfig of chaincode containers, with the keys and JSON types of the engine's API
 * @param environment further variables of chaincode containers, each as {@code NAME=VALUE}
 * @param attachStdout whether all output of chaincode containers is logged
 */
public record DockerSettings(
        String endpoint,
        Optional<Tls> tls,
        String networkId,
        String peerId,
        Images images,
        Map<String, Object> hostConfig,
        List<String> environment,
        boolean attachStdout)
        implements LaunchSettings.LauncherFactory {

    public DockerSettings {
        hostConfig = Map.copyOf(hostConfig);
        environment = List.copyOf(environment);
    }

    /** The PEM files of {@code vm.docker.tls}, which are read at every call. Any of them may be left out. */
    public record Tls(Optional<Path> ca, Optional<Path> certificate, Optional<Path> key) {}

    /**
     * The base images. Their names may have Fabric's placeholders, such as {@code $(TWO_DIGIT_VERSION)}.
     *
     * @param dynamicLink whether chaincode in Go is linked dynamically
     * @param pull whether the engine pulls a runtime image again for every build
     */
    public record Images(
            String goBuilder,
            String goRuntime,
            String javaRuntime,
            String nodeRuntime,
            boolean dynamicLink,
            boolean pull) {
        /** The images of Fabric's sample configuration. */
        public static Images defaults() {
            return new Images(
                    DockerKeys.BUILDER.defaultValue(),
                    DockerKeys.GOLANG_RUNTIME.defaultValue(),
                    DockerKeys.JAVA_RUNTIME.defaultValue(),
                    DockerKeys.NODE_RUNTIME.defaultValue(),
                    DockerKeys.GOLANG_DYNAMIC_LINK.defaultValue(),
                    DockerKeys.PULL.defaultValue());
        }
    }

    /** Calls the engine once, and throws if it does not respond. */
    public void ping() throws IOException {
        new Engine(endpoint, tls).prefix();
    }

    @Override
    public Launcher create(LauncherContext context) {
        return new DockerLauncher(this, new Engine(endpoint, tls), context);
    }
}
