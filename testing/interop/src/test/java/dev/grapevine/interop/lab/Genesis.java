package dev.grapevine.interop.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Other keys and another genesis block than the lab's script makes, put into a network that does not run yet. It has one Raft orderer. */
public final class Genesis {
    private static final String ENDPOINT = "      - localhost:17050\n";
    private static final String CHANNEL_CAPABILITY = "Channel: &ChannelDefaults\n";
    private static final String ORGANISATION_1 = "  - Name: Org1\n";
    private static final String ORGANISATION_2 = "  - Name: Org2\n";

    private Genesis() {}

    /** Makes the script's usual keys and genesis block, for other networks to copy. */
    public static void usual(FabricNetwork network) {
        new LabScript(network.programs(), network.folder(), Map.of()).run(Map.of(), "prepare");
    }

    /** Makes a genesis block that names these addresses, one of which is the orderer's. */
    public static void addresses(FabricNetwork network, List<String> addresses) {
        cryptogen(network, network.programs().script().resolveSibling("crypto-config.yaml"));
        genesis(network, profile(network).replace(ENDPOINT, lines(addresses)));
    }

    /** Gives Org1 Ed25519 keys, which a channel allows from capability V3_0 on. */
    public static void ed25519(FabricNetwork network) {
        String usual = read(network.programs().script().resolveSibling("crypto-config.yaml"));
        int from = usual.indexOf(ORGANISATION_1);
        int to = usual.indexOf(ORGANISATION_2);
        Path keys = network.folder().resolve("ed25519.yaml");
        write(
                keys,
                usual.substring(0, from)
                        + usual.substring(from, to).replaceAll("( *)Count: .*\n", "$0$1PublicKeyAlgorithm: ed25519\n")
                        + usual.substring(to));
        cryptogen(network, keys);
        String profile = profile(network);
        int channel = profile.indexOf(CHANNEL_CAPABILITY);
        genesis(
                network,
                profile.substring(0, channel) + profile.substring(channel).replaceFirst("V2_0", "V3_0"));
    }

    /** Makes a genesis block with another application capability. */
    public static void applicationCapability(FabricNetwork network, String name) {
        cryptogen(network, network.programs().script().resolveSibling("crypto-config.yaml"));
        genesis(network, profile(network).replace("V2_5", name));
    }

    private static String lines(List<String> addresses) {
        return addresses.stream().map(address -> "      - " + address + "\n").collect(Collectors.joining());
    }

    private static void cryptogen(FabricNetwork network, Path configuration) {
        Command.succeed(
                network.folder(),
                Map.of(),
                List.of(
                        network.programs().binary("cryptogen").toString(),
                        "generate",
                        "--config=" + configuration,
                        "--output=crypto"));
    }

    /** The lab's configtx.yaml, for this network's folder. */
    private static String profile(FabricNetwork network) {
        return read(network.programs().script().resolveSibling("configtx.yaml"))
                .replace("@LAB@", network.folder().toString());
    }

    private static void genesis(FabricNetwork network, String profile) {
        Path configuration = network.folder().resolve("genesis");
        write(configuration.resolve("configtx.yaml"), profile);
        Command.succeed(
                network.folder(),
                Map.of("FABRIC_CFG_PATH", configuration.toString()),
                List.of(
                        network.programs().binary("configtxgen").toString(),
                        "-profile",
                        "Lab",
                        "-channelID",
                        FabricNetwork.CHANNEL,
                        "-outputBlock",
                        network.genesis().toString()));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }
}
