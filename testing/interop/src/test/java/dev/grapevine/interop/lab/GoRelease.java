package dev.grapevine.interop.lab;

import dev.grapevine.crypto.release.FabricRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The release of Fabric's programs, which Grapevine must be told in order to validate as they do. */
public final class GoRelease {
    private static final Map<Path, FabricRelease> KNOWN = new ConcurrentHashMap<>();

    private GoRelease() {}

    /** Returns the release of {@code fabric.bin}. */
    public static FabricRelease given() {
        return of(FabricPrograms.required().binary("peer"));
    }

    public static FabricRelease of(Path peer) {
        return KNOWN.computeIfAbsent(
                peer,
                _ -> FabricRelease.parse(Command.succeed(
                                Path.of(System.getProperty("java.io.tmpdir")),
                                Map.of(),
                                List.of(peer.toString(), "version"))
                        .replaceFirst("(?s).*? Version: v?([0-9.]+).*", "$1")));
    }
}
