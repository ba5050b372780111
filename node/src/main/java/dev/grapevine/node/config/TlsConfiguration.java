package dev.grapevine.node.config;

import dev.grapevine.base.settings.Key;
import dev.grapevine.base.settings.OperationsKeys;
import dev.grapevine.base.settings.TlsKeys;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where the TLS credentials of a server are, all PEM.
 *
 * @param certificate the server's certificate, with intermediates after it ({@code tls.cert.file})
 * @param key its private key ({@code tls.key.file})
 * @param rootCertificate authorities to trust beyond those of channels ({@code tls.rootcert.file})
 * @param clientAuthRequired whether clients must show a certificate ({@code tls.clientAuthRequired})
 * @param clientRootCas authorities of client certificates, if any are checked ({@code tls.clientRootCAs.files})
 * @param clientCertificate what this node shows when it dials; the server's where no other is given
 *     ({@code tls.clientCert.file})
 * @param clientKey its private key ({@code tls.clientKey.file})
 */
public record TlsConfiguration(
        Path certificate,
        Path key,
        Optional<Path> rootCertificate,
        boolean clientAuthRequired,
        List<Path> clientRootCas,
        Path clientCertificate,
        Path clientKey) {
    public TlsConfiguration {
        clientRootCas = List.copyOf(clientRootCas);
    }

    /** Reads the files of the operations endpoint, which checks every certificate that a client presents. */
    static Optional<TlsConfiguration> ofOperations(Settings settings) {
        if (!settings.get(OperationsKeys.TLS_ENABLED)) {
            return Optional.empty();
        }
        Path certificate = settings.existingFile(OperationsKeys.TLS_CERT_FILE);
        Path key = settings.existingFile(OperationsKeys.TLS_KEY_FILE);
        return Optional.of(new TlsConfiguration(
                certificate,
                key,
                Optional.empty(),
                settings.get(OperationsKeys.TLS_CLIENT_AUTH_REQUIRED),
                existingFiles(settings, OperationsKeys.TLS_CLIENT_ROOT_CAS_FILES),
                certificate,
                key));
    }

    /** Reads the files of the peer's own port. The result is empty if TLS is off. */
    public static Optional<TlsConfiguration> ofPeer(Settings settings) {
        if (settings.omits(TlsKeys.ENABLED)) {
            settings.fault(TlsKeys.ENABLED, "", "it must be set: true, or false to run without TLS");
        }
        if (!settings.get(TlsKeys.ENABLED)) {
            return Optional.empty();
        }
        Path certificate = settings.existingFile(TlsKeys.CERT_FILE);
        Path key = settings.existingFile(TlsKeys.KEY_FILE);
        boolean mutual = settings.get(TlsKeys.CLIENT_AUTH_REQUIRED);
        // Fabric's sample names a file that is often missing, and a Go peer reads it only for mutual TLS.
        List<Path> clientRoots = mutual ? existingFiles(settings, TlsKeys.CLIENT_ROOT_CAS_FILES) : List.of();
        Optional<Path> root = settings.get(TlsKeys.ROOTCERT_FILE);
        root.ifPresent(file -> settings.requireFile(TlsKeys.ROOTCERT_FILE, file));
        boolean own = settings.get(TlsKeys.CLIENT_CERT_FILE).isPresent()
                || settings.get(TlsKeys.CLIENT_KEY_FILE).isPresent();
        return Optional.of(new TlsConfiguration(
                certificate,
                key,
                root,
                mutual,
                clientRoots,
                own ? settings.existingFile(TlsKeys.CLIENT_CERT_FILE) : certificate,
                own ? settings.existingFile(TlsKeys.CLIENT_KEY_FILE) : key));
    }

    private static List<Path> existingFiles(Settings settings, Key<List<Path>> key) {
        List<Path> files = settings.get(key);
        files.forEach(file -> settings.requireFile(key, file));
        return files;
    }
}
