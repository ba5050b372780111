package dev.grapevine.chaincode.hosting;

import dev.grapevine.chaincode.builder.ExternalBuilder;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.server.LauncherContext;
import dev.grapevine.chaincode.server.ServerSettings;
import java.time.Duration;
import java.util.List;

/**
 * How a peer may build and launch chaincode. A package goes to the first builder that accepts it, then to the built-in launcher for services,
 * and then to the further launchers.
 *
 * @param installTimeout how long an installation waits for its build ({@code chaincode.installTimeout})
 * @param builders {@code chaincode.externalBuilders}
 * @param others further launchers, such as Docker
 */
public record LaunchSettings(
        Duration installTimeout, ServerSettings server, List<ExternalBuilder> builders, List<LauncherFactory> others) {
    public LaunchSettings {
        builders = List.copyOf(builders);
        others = List.copyOf(others);
    }

    /** Makes a launcher when the peer starts. It must not fail or wait because something that the launcher needs later is missing. */
    @FunctionalInterface
    public interface LauncherFactory {
        Launcher create(LauncherContext context);
    }

    /** The peer dials services, and neither starts a process nor opens a port. */
    public static LaunchSettings servicesOnly() {
        return new LaunchSettings(
                Duration.ofMinutes(5), new ServerSettings("localhost", "", "", false), List.of(), List.of());
    }
}
