package dev.grapevine.chaincode.hosting;

import dev.grapevine.base.settings.ChaincodeKeys;
import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.chaincode.server.ServerSettings;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.util.List;

/**
 * Describes how a peer may build and launch chaincode. A package is offered to the builders in order, then to the
 * built-in launcher for services, and then to the other launchers. {@code PeerOptions.with} can set the same by key,
 * such as {@code chaincode.externalBuilders} or {@code vm.endpoint} for Docker.
 *
 * @param installTimeout how long an installation waits for its build ({@code chaincode.installTimeout})
 * @param server the server at which launched chaincode registers
 * @param builders the entries of {@code chaincode.externalBuilders}
 * @param others further launchers, such as Docker
 */
@PublicApi
public record LaunchSettings(
        Duration installTimeout, ServerSettings server, List<ExternalBuilder> builders, List<LauncherFactory> others) {
    public LaunchSettings {
        builders = List.copyOf(builders);
        others = List.copyOf(others);
    }

    /**
     * Creates a launcher when the peer starts. Only Grapevine implements this interface. A factory must neither fail
     * nor wait if something that its launcher needs later is missing.
     */
    @FunctionalInterface
    public interface LauncherFactory {
        @Internal
        Launcher create(LauncherContext context);
    }

    /** Returns settings with which the peer dials services, and neither starts a process nor opens a port. */
    public static LaunchSettings servicesOnly() {
        return new LaunchSettings(
                ChaincodeKeys.INSTALL_TIMEOUT.defaultValue(),
                new ServerSettings("localhost", "", "", false),
                List.of(),
                List.of());
    }
}
