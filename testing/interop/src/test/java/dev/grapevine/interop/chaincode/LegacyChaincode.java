package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoPeer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link SampleContract} as a chaincode of lscc on Go peers of v2.5. Both organisations must endorse it. */
public final class LegacyChaincode implements AutoCloseable {
    public static final String NAME = "old";

    private static final String COLLECTIONS = """
        [{"name": "shared", "policy": "OR('Org1MSP.member', 'Org2MSP.member')",
          "requiredPeerCount": 0, "maxPeerCount": 3, "blockToLive": 0},
         {"name": "org2", "policy": "OR('Org2MSP.member')", "requiredPeerCount": 0, "maxPeerCount": 1, "blockToLive": 3}]
        """;

    private final FabricNetwork network;
    private final List<GoPeer> endorsers;
    private final Path source;
    private final Path collections;
    private @Nullable ChaincodeServer server;

    public LegacyChaincode(FabricNetwork network) throws IOException {
        this.network = network;
        this.endorsers = List.of(network.peer0(), network.peer0OfOrg2());
        this.source = Files.createDirectories(network.folder().resolve("legacy"));
        this.collections = Files.writeString(network.folder().resolve("legacy.json"), COLLECTIONS);
        Files.writeString(source.resolve("connection.json"), """
            {"address": "127.0.0.1:%d", "dial_timeout": "10s", "tls_required": false}
            """.formatted(ChaincodeServer.PORT));
    }

    /** Installs a version, and instantiates it if it is the first, or else upgrades to it. */
    public void deploy(int version) {
        close();
        server = new ChaincodeServer(NAME + ":" + version);
        for (GoPeer peer : endorsers) {
            run(peer, List.of("install", "--lang=node", "--path=" + source, "--version=" + version));
        }
        order(
                version == 1 ? "instantiate" : "upgrade",
                List.of("put", "version", Integer.toString(version)),
                List.of(
                        "--lang=node",
                        "--version=" + version,
                        "--policy=" + SampleChaincode.BOTH,
                        "--collections-config=" + collections));
    }

    /** Invokes a function with both organisations' endorsements. The transient value is "secret". */
    public void invoke(String... arguments) {
        String secret = Base64.getEncoder().encodeToString("secret".getBytes(StandardCharsets.UTF_8));
        List<String> options =
                new ArrayList<>(List.of("--transient={\"value\":\"%1$s\",\"price\":\"%1$s\"}".formatted(secret)));
        endorsers.forEach(peer -> options.addAll(SampleChaincode.endorser(peer.address(), peer.organisation())));
        order("invoke", List.of(arguments), options);
    }

    /** Submits a transaction, and waits until all Go peers have committed its block. */
    private void order(String command, List<String> arguments, List<String> options) {
        List<String> words = new ArrayList<>(List.of(
                command,
                "--channelID=" + FabricNetwork.CHANNEL,
                "--ctor={\"Args\":[\"" + String.join("\",\"", arguments) + "\"]}",
                "--orderer=localhost:17050",
                "--tls",
                "--cafile=" + network.orderers().tlsAuthority()));
        words.addAll(options);
        long height = network.peer0().height();
        run(network.peer0(), words);
        FabricNetwork.awaitHeight(Duration.ofMinutes(2), height + 1, network.goPeers());
    }

    private void run(GoPeer peer, List<String> words) {
        List<String> command = new ArrayList<>(List.of("chaincode"));
        command.addAll(words);
        command.add("--name=" + NAME);
        Command.Result result = network.peerCommand(peer, command.toArray(String[]::new));
        assertThat(result.exit()).as(result.errors()).isZero();
    }

    @Override
    public void close() {
        if (server != null) {
            server.close();
        }
    }
}
