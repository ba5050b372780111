package dev.grapevine.cli.node.init;

import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A peer that has been planned and tried, and is yet to be written.
 *
 * @param channels whose genesis blocks are among the files
 * @param mutualTls whether its callers must show a TLS certificate
 */
record NewPeer(
        PeerFolder files,
        MspId organisation,
        Addresses addresses,
        List<String> channels,
        boolean mutualTls,
        List<Finding> findings) {
    private static final Pattern PLAIN_WORD = Pattern.compile("[\\w@%+=:,./-]+");

    static String blockFile(String channel) {
        return channel + ".block";
    }

    /** The commands that start the peer in its folder and join it to its channels. */
    List<String> commands(Path folder, Optional<Path> administrator) {
        String start = "grapevine node start --config " + word(folder.resolve(PeerFolder.CORE_YAML));
        String caller = " --peer " + word(addresses.announced()) + " --msp-id " + word(organisation)
                + " --tls-ca " + word(folder.resolve(PeerFolder.TLS_ROOTS))
                + (mutualTls
                        ? " --tls-cert " + word(folder.resolve(PeerFolder.TLS_CERTIFICATE)) + " --tls-key "
                                + word(folder.resolve(PeerFolder.TLS_KEY))
                        : "")
                + " --msp-dir "
                + administrator.map(NewPeer::shortened).map(NewPeer::word).orElse("ADMINISTRATORS_MSP");
        return Stream.concat(
                        Stream.of(start),
                        channels.stream()
                                .map(channel -> "grapevine channel join -b " + word(folder.resolve(blockFile(channel)))
                                        + caller))
                .toList();
    }

    private static Path shortened(Path path) {
        Path here = Path.of("").toAbsolutePath();
        return path.startsWith(here) ? here.relativize(path) : path;
    }

    private static String word(Object value) {
        String text = value.toString();
        return PLAIN_WORD.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }
}
