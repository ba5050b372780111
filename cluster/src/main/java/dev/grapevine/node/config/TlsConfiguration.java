package dev.grapevine.node.config;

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

    /** Those of the operations endpoint, which checks every certificate that a client shows; empty if it is without TLS. */
    static Optional<TlsConfiguration> ofOperations(Settings settings) {
        return read(settings, "operations.tls", true);
    }

    /** @param checksAll whether the authorities of clients count also where no client must show a certificate */
    private static Optional<TlsConfiguration> read(Settings settings, String prefix, boolean checksAll) {
        if (!settings.flag(prefix + ".enabled", false)) {
            return Optional.empty();
        }
        Path certificate = settings.existingFile(prefix + ".cert.file");
        Path key = settings.existingFile(prefix + ".key.file");
        boolean required = settings.flag(prefix + ".clientAuthRequired", false);
        String rootsKey = prefix + ".clientRootCAs.files";
        List<Path> named =
                settings.list(rootsKey).stream().map(settings::resolve).toList();
        // Fabric's sample names a file that is often nowhere, and a Go peer does not look for it.
        List<Path> clientRoots = required || checksAll ? named : List.of();
        clientRoots.forEach(file -> settings.requireFile(rootsKey, file));
        return Optional.of(
                new TlsConfiguration(certificate, key, Optional.empty(), required, clientRoots, certificate, key));
    }

    /** Those of the peer's own port, with the credentials for dialling that only its section has. */
    static Optional<TlsConfiguration> ofPeer(Settings settings) {
        if (settings.raw("peer.tls.enabled").isEmpty()) {
            settings.fault("peer.tls.enabled", "", "it must be set: true, or false to run without TLS");
        }
        return read(settings, "peer.tls", false).map(server -> {
            Optional<Path> root = settings.path("peer.tls.rootcert.file");
            root.ifPresent(file -> settings.requireFile("peer.tls.rootcert.file", file));
            boolean own = settings.isSet("peer.tls.clientCert.file") || settings.isSet("peer.tls.clientKey.file");
            return new TlsConfiguration(
                    server.certificate(),
                    server.key(),
                    root,
                    server.clientAuthRequired(),
                    server.clientRootCas(),
                    own ? settings.existingFile("peer.tls.clientCert.file") : server.certificate(),
                    own ? settings.existingFile("peer.tls.clientKey.file") : server.key());
        });
    }
}
