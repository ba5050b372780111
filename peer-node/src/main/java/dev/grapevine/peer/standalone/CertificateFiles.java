package dev.grapevine.peer.standalone;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.crypto.pem.PemText;
import dev.grapevine.crypto.pem.TlsPath;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.TlsConfiguration;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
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
        List<String> failures = new ArrayList<>();
        for (Path file : files(node, failures)) {
            ByteString hash = hash(file, node);
            if (file.startsWith(node.mspConfigPath().resolve("crls"))) {
                crls = crls.concat(hash);
            } else {
                others = others.concat(hash);
            }
        }
        // A failed listing counts as a change, so the MSP is read again, which fails if it needs that directory.
        others = others.concat(ByteString.copyFromUtf8(String.join("\n", failures)));
        return Sha256.of(others).concat(Sha256.of(crls));
    }

    /** The peer may have a readable copy of its key elsewhere. If it needs this one, the changed hash has the MSP read again, which fails. */
    private static ByteString hash(Path file, NodeConfiguration node) {
        try {
            return Sha256.of(PemText.read(file).text());
        } catch (UncheckedIOException e) {
            if (file.startsWith(node.mspConfigPath().resolve("keystore"))) {
                return ByteString.EMPTY;
            }
            throw e;
        }
    }

    /** Whether the CRLs have changed between two results of {@link #hash}, and no other file. */
    static boolean differInCrlsAlone(ByteString earlier, ByteString later) {
        return !earlier.equals(later) && earlier.startsWith(later.substring(0, later.size() / 2));
    }

    private static List<Path> files(NodeConfiguration node, List<String> failures) {
        Stream<Path> ofMsp = filesAt(node.mspConfigPath(), 2, failures);
        Stream<Path> ofTls = Stream.concat(node.tls().stream(), node.operations().tls().stream())
                .flatMap(CertificateFiles::files);
        Stream<Path> ofKeys = node.keys() instanceof KeySource.KeyFiles keys
                ? keys.directory().stream().flatMap(directory -> filesAt(directory, 1, failures))
                : Stream.of();
        return Stream.of(ofMsp, ofTls, ofKeys).flatMap(files -> files).toList();
    }

    /** Follows links, which containers use. The depth is limited, because links may form a cycle. */
    private static Stream<Path> filesAt(Path path, int depth, List<String> failures) {
        try {
            if (FileLookup.isRegularFile(path)) {
                return Stream.of(path);
            }
            return depth == 0
                    ? Stream.of()
                    : FileLookup.entries(path).stream().flatMap(entry -> filesAt(entry, depth - 1, failures));
        } catch (IOException e) {
            failures.add(path.toString());
            return Stream.of();
        }
    }

    private static Stream<Path> files(TlsConfiguration tls) {
        return Stream.of(
                        Stream.of(tls.certificate(), tls.key(), tls.clientCertificate(), tls.clientKey()),
                        tls.rootCertificate().stream(),
                        tls.clientRootCas().stream())
                .flatMap(paths -> paths)
                .flatMap(path -> new TlsPath(path).files().stream());
    }
}
