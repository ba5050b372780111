package dev.grapevine.cli.user;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The effective user and the permitted capabilities of this process on Linux. */
record ProcessRights(boolean isRoot, long capabilities) {
    private static final long DAC_OVERRIDE = 1L << 1;
    private static final long DAC_READ_SEARCH = 1L << 2;
    private static final long SETUID = 1L << 7;

    static ProcessRights current() throws IOException {
        List<String> status = Files.readAllLines(Path.of("/proc/thread-self/status"), StandardCharsets.ISO_8859_1);
        return new ProcessRights(
                field(status, "Uid:")[2].equals("0"), Long.parseUnsignedLong(field(status, "CapPrm:")[1], 16));
    }

    private static String[] field(List<String> status, String name) throws IOException {
        return status.stream()
                .filter(line -> line.startsWith(name))
                .findFirst()
                .orElseThrow(() -> new IOException("the status of this process has no " + name))
                .split("\t", -1);
    }

    boolean hasAnyCapability() {
        return capabilities != 0;
    }

    /** Whether root can neither change its user nor ignore permissions, as in a container with {@code cap_drop: ALL}. */
    boolean isBoundByPermissions() {
        return (capabilities & (DAC_OVERRIDE | DAC_READ_SEARCH | SETUID)) == 0;
    }
}
