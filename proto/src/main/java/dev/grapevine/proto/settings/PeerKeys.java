package dev.grapevine.proto.settings;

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

    public static final Key<String> LISTEN_ADDRESS =
            SECTION.text("peer.listenAddress", "0.0.0.0:7051").same("Host and port to bind.");

    public static final Key<String> ADDRESS = SECTION.text("peer.address")
            .defaultNote("required")
            .same("Advertised host and port. The host 0.0.0.0 is replaced by the machine's first IPv4 address "
                    + "that is not a loopback address.");

    public static final Key<Boolean> ADDRESS_AUTO_DETECT = SECTION.flag("peer.addressAutoDetect", false)
            .same("Replaces any host in `peer.address` by the machine's address, as for 0.0.0.0.");

    public static final Key<Path> FILE_SYSTEM_PATH = SECTION.path("peer.fileSystemPath", "/var/hyperledger/production")
            .trait(Key.Trait.PROTECTION)
            .same("Data directory.");

    private PeerKeys() {}
}
