package dev.grapevine.peer.standalone;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.TlsConfiguration;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.Sha256;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files that say who a peer is and whom it trusts. */
final class CertificateFiles {
    private CertificateFiles() {}

    /**
     * A hash over all files but the CRLs, followed by a hash over the CRLs, which show whether any file has changed.
     *
     * @throws UncheckedIOException if a file cannot be read, such as while it is being replaced
     */
    static ByteString hash(NodeConfiguration node) {
        ByteString others = ByteString.EMPTY;
        ByteString crls = ByteString.EMPTY;
        for (Path file : files(node)) {
            ByteString hash = Sha256.of(PemText.read(file).text());
            if (file.startsWith(node.mspConfigPath().resolve("crls"))) {
                crls = crls.concat(hash);
            } else {
                others = others.concat(hash);
            }
        }
        return Sha256.of(others).concat(Sha256.of(crls));
    }

    /** Whether the CRLs have changed between two results of {@link #hash}, and no other file. */
    static boolean differInCrlsAlone(ByteString earlier, ByteString later) {
        return !earlier.equals(later) && earlier.startsWith(later.substring(0, later.size() / 2));
    }

    private static List<Path> files(NodeConfiguration node) {
        Stream<Path> ofMsp = entries(node.mspConfigPath())
                .flatMap(entry -> Files.isDirectory(entry) ? entries(entry) : Stream.of(entry))
                .filter(Files::isRegularFile);
        Stream<Path> ofTls = Stream.concat(node.tls().stream(), node.operations().tls().stream())
                .flatMap(CertificateFiles::files);
        Stream<Path> ofKeys = node.keys() instanceof KeySource.KeyFiles keys
                ? keys.directory().stream().flatMap(CertificateFiles::entries).filter(Files::isRegularFile)
                : Stream.of();
        return Stream.of(ofMsp, ofTls, ofKeys).flatMap(files -> files).toList();
    }

    /** The files in a folder, also where the folder is a link, as in containers: to follow all links of a tree may lead round in circles. */
    private static Stream<Path> entries(Path folder) {
        if (!Files.isReadable(folder)) {
            return Stream.of();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList().stream();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + folder + ": " + Printable.reason(e), e);
        }
    }

    private static Stream<Path> files(TlsConfiguration tls) {
        return Stream.of(
                        Stream.of(tls.certificate(), tls.key(), tls.clientCertificate(), tls.clientKey()),
                        tls.rootCertificate().stream(),
                        tls.clientRootCas().stream())
                .flatMap(files -> files);
    }
}
