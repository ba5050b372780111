package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Declares the keys of TLS on the peer's port. */
public final class TlsKeys {
    public static final Section SECTION = new Section("TLS");

    public static final Key<Boolean> ENABLED = SECTION.flag("peer.tls.enabled", false)
            .defaultNote("required")
            .trait(Key.Trait.PROTECTION)
            .goPeerDefault("false")
            .different("Must be set explicitly, except under `peer node start`. `false` logs a warning at every "
                    + "start.");

    public static final Key<Optional<Path>> CERT_FILE = SECTION.path("peer.tls.cert.file")
            .onlyIf(ENABLED)
            .same(
                    "Server certificate (PEM). It may also be Fabric CA's directory `signcerts`. A certificate there is sent with its CAs from `tlsintermediatecerts`.");

    public static final Key<Optional<Path>> KEY_FILE = SECTION.path("peer.tls.key.file")
            .onlyIf(ENABLED)
            .same(
                    "Server private key (PEM). It may also be Fabric CA's directory `keystore`. Of several keys, the peer uses the certificate's.");

    public static final Key<Optional<Path>> ROOTCERT_FILE = SECTION.path("peer.tls.rootcert.file")
            .onlyIf(ENABLED)
            .different("TLS CAs trusted in addition to the channels' TLS CAs. It may also be Fabric CA's "
                    + "directory `tlscacerts`, which includes `tlsintermediatecerts`. An empty file is refused.");

    public static final Key<Boolean> CLIENT_AUTH_REQUIRED = SECTION.flag("peer.tls.clientAuthRequired", false)
            .trait(Key.Trait.PROTECTION)
            .onlyIf(ENABLED)
            .different("Requires mutual TLS. [A mistake stops the peer](#keys-that-protect-or-keep-data).");

    public static final Key<List<Path>> CLIENT_ROOT_CAS_FILES = SECTION.paths("peer.tls.clientRootCAs.files")
            .onlyIf(ENABLED)
            .same("Additional client CAs; read only with mutual TLS.");

    public static final Key<Optional<Path>> CLIENT_CERT_FILE = SECTION.path("peer.tls.clientCert.file")
            .defaultNote("server certificate")
            .onlyIf(ENABLED)
            .same("Certificate for outgoing connections.");

    public static final Key<Optional<Path>> CLIENT_KEY_FILE = SECTION.path("peer.tls.clientKey.file")
            .defaultNote("server key")
            .onlyIf(ENABLED)
            .same("Private key for outgoing connections.");

    static {
        SECTION.ignored("peer.tls.serverhostoverride", "Only client commands read its variable.");
        SECTION.ignored("peer.tls.handshakeTimeShift", "Only for Fabric's CLI.");
    }

    private TlsKeys() {}
}
