package dev.grapevine.cli.node.init;

import dev.grapevine.cli.console.Input;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the ports of neighbouring peers, which look free as long as those peers are not running. */
final class PlannedPorts {
    private static final Pattern LISTENING = Pattern.compile("(?im)^[^#\\n]*listenAddress: *\\S*:(\\d{1,5})\\b");

    private PlannedPorts() {}

    /** Reads the {@code core.yaml} of each directory that lies beside the new one or in the working directory. */
    static Set<Integer> around(Path directory) {
        return Stream.of(directory.resolve(".."), Path.of(""))
                .map(parent -> parent.toAbsolutePath().normalize())
                .filter(Files::isReadable)
                .flatMap(Listing::entries)
                .map(neighbour -> neighbour.resolve(PeerFolder.CORE_YAML))
                .filter(file -> Files.isRegularFile(file) && Files.isReadable(file))
                .flatMap(file ->
                        LISTENING.matcher(Input.read(file).toStringUtf8()).results())
                .map(address -> Integer.valueOf(address.group(1)))
                .collect(Collectors.toSet());
    }
}
