package dev.grapevine.node.config;

import dev.grapevine.base.settings.IdentityKeys;
import dev.grapevine.base.settings.PeerKeys;
import dev.grapevine.crypto.msp.KeySource;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The configuration of a node, whatever else it is for. Keys in parentheses are those of {@code core.yaml}; docs/reference/configuration.md has
 * them all.
 *
 * @param id the name of this peer, for people ({@code peer.id})
 * @param networkId the name of its network, for people ({@code peer.networkId})
 * @param listenAddress {@code host:port} to bind ({@code peer.listenAddress})
 * @param address {@code host:port} at which others reach it, detected if so configured ({@code peer.address})
 * @param localMspId its organisation ({@code peer.localMspId})
 * @param mspConfigPath the directory of its identity ({@code peer.mspConfigPath})
 * @param fileSystemPath where it keeps its data ({@code peer.fileSystemPath})
 * @param tls empty if TLS is switched off ({@code peer.tls.*})
 * @param keys where the key of its enrollment certificate is ({@code peer.BCCSP.*})
 */
public record NodeConfiguration(
        String id,
        String networkId,
        String listenAddress,
        String address,
        MspId localMspId,
        Path mspConfigPath,
        Path fileSystemPath,
        Optional<TlsConfiguration> tls,
        MemberSettings settings,
        OperationsSettings operations,
        KeySource keys) {

    /**
     * Reads what a node without channels needs of a {@code core.yaml} and the {@code CORE_…} variables over it.
     *
     * @param file relative paths in it and in the environment are relative to its directory
     * @param environment normally {@link System#getenv()}
     * @throws IOException if the file cannot be read
     * @throws ConfigurationException if it cannot be used; the message has all faults at once
     */
    public static NodeConfiguration read(Path file, Map<String, String> environment)
            throws IOException, ConfigurationException {
        Settings settings = Settings.read(file, environment);
        NodeConfiguration configuration = of(settings);
        settings.requireNoFaults();
        return configuration;
    }

    /**
     * Reads only how a node gossips, for a program that says the rest itself.
     *
     * @param address where others reach the node
     */
    public static MemberSettings readSettings(Settings settings, String address) throws ConfigurationException {
        MemberSettings read = MemberReader.read(settings, address);
        settings.requireNoFaults();
        return read;
    }

    /** Reads it as a part of a larger configuration; the settings have the faults afterwards. */
    public static NodeConfiguration of(Settings settings) {
        String address = Addresses.advertised(settings);
        Optional<TlsConfiguration> tls = TlsConfiguration.ofPeer(settings);
        return new NodeConfiguration(
                settings.get(PeerKeys.ID),
                settings.get(PeerKeys.NETWORK_ID),
                listenAddress(settings),
                address,
                mspId(settings),
                mspDirectory(settings),
                settings.get(PeerKeys.FILE_SYSTEM_PATH),
                tls,
                MemberReader.read(settings, address),
                OperationsSettings.read(settings),
                BccspReader.read(settings));
    }

    public static String listenAddress(Settings settings) {
        String address = settings.get(PeerKeys.LISTEN_ADDRESS);
        Addresses.check(settings, PeerKeys.LISTEN_ADDRESS, address);
        return address;
    }

    public static MspId mspId(Settings settings) {
        String name = settings.get(IdentityKeys.LOCAL_MSP_ID);
        if (name.isEmpty()) {
            settings.fault(
                    IdentityKeys.LOCAL_MSP_ID,
                    "",
                    "it must be the MSP ID of this peer's organisation, such as Org1MSP");
            return new MspId("unset");
        }
        return new MspId(name);
    }

    public static Path mspDirectory(Settings settings) {
        Path directory =
                settings.resolve(settings.get(IdentityKeys.MSP_CONFIG_PATH).toString());
        if (!Files.isDirectory(directory)) {
            settings.fault(
                    IdentityKeys.MSP_CONFIG_PATH,
                    directory,
                    "there is no such directory; it must be the peer's MSP directory (signcerts, keystore,"
                            + " cacerts, …)");
        }
        return directory;
    }
}
