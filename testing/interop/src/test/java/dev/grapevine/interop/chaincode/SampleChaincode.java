package dev.grapevine.interop.chaincode;

import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.Organisation;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A chaincode that Go peers run: they connect to this process, which serves it. It is deployed and called with Fabric's own commands.
 * {@link SampleContract} has its functions.
 */
public final class SampleChaincode implements AutoCloseable {
    /** Endorsed by a peer of both organisations. */
    public static final String BOTH = "AND('Org1MSP.peer', 'Org2MSP.peer')";
    /** Endorsed by any peer. */
    public static final String EITHER = "OR('Org1MSP.peer', 'Org2MSP.peer')";

    private static final String LABEL = "sample";

    private final FabricNetwork network;
    private final String packageId;
    private final ChaincodeServer server;

    private SampleChaincode(FabricNetwork network, String packageId) {
        this.network = network;
        this.packageId = packageId;
        this.server = new ChaincodeServer(packageId);
    }

    /** Installs it on some peers of a running network. */
    public static SampleChaincode install(FabricNetwork network, List<? extends LabPeer> peers) {
        Path folder = network.folder().resolve("chaincode");
        write(folder.resolve("metadata.json"), """
            {"type": "ccaas", "label": "%s"}
            """.formatted(LABEL));
        write(folder.resolve("connection.json"), """
            {"address": "127.0.0.1:%d", "dial_timeout": "10s", "tls_required": false}
            """.formatted(ChaincodeServer.PORT));
        tar(folder, "code.tar.gz", "connection.json");
        tar(folder, LABEL + ".tar.gz", "metadata.json", "code.tar.gz");
        String archive = folder.resolve(LABEL + ".tar.gz").toString();
        for (LabPeer peer : peers) {
            succeed(network, peer, "lifecycle chaincode install", List.of(archive));
        }
        return new SampleChaincode(
                network,
                succeed(network, peers.get(0), "lifecycle chaincode calculatepackageid", List.of(archive))
                        .strip());
    }

    /** Installs it on a peer that has joined later. */
    public void installOn(LabPeer peer) {
        Path archive = network.folder().resolve("chaincode/" + LABEL + ".tar.gz");
        succeed(network, peer, "lifecycle chaincode install", List.of(archive.toString()));
    }

    private static void tar(Path folder, String archive, String... entries) {
        List<String> command = new ArrayList<>(List.of("tar", "-czf", archive));
        command.addAll(List.of(entries));
        Command.succeed(folder, Map.of(), command);
    }

    /** Both organisations approve and commit it under a name, with an endorsement policy. */
    public void define(String name, String policy) {
        define(name, 1, List.of("--signature-policy=" + policy), network.peer0().address());
    }

    /**
     * The same with private data, endorsed by any peer.
     *
     * @param required peers that must acknowledge what both organisations keep before its endorser signs; of three that the
     *     endorser can choose from, if all run
     * @param endorser address of the peer of Org1 that endorses the definition, and whose events are waited for
     */
    public void defineWithPrivateData(String name, int required, String endorser) {
        defineWithCollections(
                name, 1, endorser, """
            [{"name": "%s", "policy": "OR('Org1MSP.member', 'Org2MSP.member')",
              "requiredPeerCount": %d, "maxPeerCount": 3, "blockToLive": 0, "memberOnlyRead": false},
             {"name": "%s", "policy": "OR('Org2MSP.member')",
              "requiredPeerCount": 1, "maxPeerCount": 1, "blockToLive": 0, "memberOnlyRead": false}]
            """.formatted(SampleContract.SHARED, required, SampleContract.OF_ORG2));
    }

    /** Defines it, or defines it anew, with collections in the JSON of Fabric's tools; any peer may endorse. */
    public void defineWithCollections(String name, int sequence, String endorser, String json) {
        Path collections = network.folder().resolve("chaincode/" + name + ".json");
        write(collections, json);
        define(
                name,
                sequence,
                List.of("--signature-policy=" + EITHER, "--collections-config=" + collections),
                endorser);
    }

    private void define(String name, int sequence, List<String> rules, String endorser) {
        List<String> definition = Stream.of(
                        chaincode(name), List.of("--version=1", "--sequence=" + sequence), rules, orderer())
                .flatMap(List::stream)
                .toList();
        for (GoPeer peer : List.of(network.peer0(), network.peer0OfOrg2())) {
            succeed(
                    network,
                    peer,
                    "lifecycle chaincode approveformyorg",
                    join(List.of("--package-id=" + packageId), definition));
        }
        GoPeer other = network.peer0OfOrg2();
        // The endorsements of the commit match only once both peers have both approvals.
        FabricNetwork.awaitHeight(Duration.ofSeconds(60), other.height(), List.of(network.peer0()));
        succeed(
                network,
                network.peer0(),
                "lifecycle chaincode commit",
                join(
                        definition,
                        join(
                                endorser(endorser, network.peer0().organisation()),
                                endorser(other.address(), other.organisation()))));
    }

    /** Options that have the {@code peer} command ask this peer for an endorsement. */
    public static List<String> endorser(String address, Organisation organisation) {
        return List.of("--peerAddresses=" + address, "--tlsRootCertFiles=" + organisation.tlsAuthority());
    }

    private List<String> orderer() {
        return List.of(
                "--orderer=localhost:17050",
                "--tls",
                "--cafile=" + network.orderers().tlsAuthority());
    }

    private static List<String> chaincode(String name) {
        return List.of("--channelID=" + FabricNetwork.CHANNEL, "--name=" + name);
    }

    /**
     * Has one peer endorse a new value of the private collections, and the orderer order it.
     *
     * @param more options of the {@code peer} command
     */
    public Command.Result keep(String name, String key, GoPeer endorser, List<String> more) {
        String arguments = "--ctor={\"Args\":[\"keep\",\"%s\"]}".formatted(key);
        String values = "--transient={\"value\":\"%s\",\"price\":\"%s\"}".formatted(base64("of " + key), base64("99"));
        return command(
                network,
                endorser,
                "chaincode invoke",
                join(join(chaincode(name), List.of(arguments, values)), join(more, orderer())));
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Asks a peer for the value that both organisations keep. */
    public Command.Result recall(String name, String key, GoPeer peer) {
        String arguments = "--ctor={\"Args\":[\"recall\",\"%s\"]}".formatted(key);
        return command(network, peer, "chaincode query", join(chaincode(name), List.of(arguments)));
    }

    /** Whether a peer can give that value, from the private data that it has stored. */
    public boolean has(String name, String key, GoPeer peer) {
        return recall(name, key, peer).output().contains("of " + key);
    }

    private static String succeed(FabricNetwork network, LabPeer peer, String command, List<String> arguments) {
        Command.Result result = command(network, peer, command, arguments);
        if (result.exit() != 0) {
            throw new AssertionError(command + arguments + " failed: " + result.output() + result.errors());
        }
        return result.output();
    }

    private static Command.Result command(FabricNetwork network, LabPeer peer, String command, List<String> arguments) {
        return network.peerCommand(
                peer, join(List.of(command.split(" ", -1)), arguments).toArray(String[]::new));
    }

    private static List<String> join(List<String> first, List<String> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    private static void write(Path file, String text) {
        try {
            Files.createDirectories(file.getParent());
            Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
