package dev.grapevine.base.settings;

import java.nio.file.Path;

/** Declares the keys of a node's name, addresses and data directory. */
public final class PeerKeys {
    public static final Section SECTION = new Section("Name, addresses and data directory");

    public static final Key<String> ID = SECTION.text("peer.id", "peer")
            .inImage("jdoe")
            .same("Display name of this peer. If it is set, it is part of the names of Docker images and "
                    + "containers.");

    public static final Key<String> NETWORK_ID = SECTION.text("peer.networkId", "dev")
            .same("Display name of the network. If it is set, the names of Docker images and containers begin "
                    + "with it.");

    public static final Key<String> LISTEN_ADDRESS = SECTION.text("peer.listenAddress", "0.0.0.0:7051")
            .different("Host and port to bind. The port must be a number.");

    public static final Key<String> ADDRESS = SECTION.text("peer.address")
            .defaultNote("required")
            .different("Advertised host and port, which must be a number above 0. An empty host, 0.0.0.0 or "
                    + "`[::]` is replaced by the machine's first IPv4 address that is not a loopback address.");

    public static final Key<Boolean> ADDRESS_AUTO_DETECT = SECTION.flag("peer.addressAutoDetect", false)
            .same("Replaces any host in `peer.address` by the machine's address, as for 0.0.0.0.");

    public static final Key<Path> FILE_SYSTEM_PATH = SECTION.path("peer.fileSystemPath", "/var/hyperledger/production")
            .trait(Key.Trait.PROTECTION)
            .different("Data directory. A Go peer without this key uses its working directory. [A mistake stops "
                    + "the peer](#keys-that-protect-or-keep-data).");

    private PeerKeys() {}
}
