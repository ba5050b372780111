package dev.grapevine.bank.network;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.cli.Grapevine;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Deploys the chaincodes with {@code grapevine chaincode deploy}. */
final class Deployment {
    static final List<String> CHAINCODES = List.of(BankContract.BANK, BankContract.TELLER);

    /** Either organisation can endorse alone, so transactions continue while a peer is down. */
    private static final String POLICY = "OR('Org1MSP.peer','Org2MSP.peer')";

    private static final String COLLECTIONS = """
            [{"name": "%s", "policy": "%s", "requiredPeerCount": %d, "maxPeerCount": 1}]
            """;

    private static final String INDEX = """
            {"index": {"fields": ["%1$s"]}, "ddoc": "statements", "name": "%1$s"}
            """;

    private final Path collections;
    private final Path indexes;
    private final String policy;
    private final Map<String, String> packageIds = new ConcurrentHashMap<>();

    /** Unless it is alone, an endorser pushes private data to one other peer, so a third peer has to pull it. */
    Deployment(Path directory, boolean alone, List<String> indexedFields) throws IOException {
        this.policy = alone ? "OR('Org1MSP.peer')" : POLICY;
        this.collections = Files.writeString(
                directory.resolve("collections.json"),
                COLLECTIONS.formatted(BankContract.COLLECTION, policy.replace(".peer", ".member"), alone ? 0 : 1));
        this.indexes = directory.resolve("META-INF");
        for (String place : List.of("indexes", "collections/" + BankContract.COLLECTION + "/indexes")) {
            Path folder = Files.createDirectories(indexes.resolve("statedb/couchdb/" + place));
            for (String field : indexedFields) {
                Files.writeString(folder.resolve(field + ".json"), INDEX.formatted(field));
            }
        }
    }

    /**
     * Installs a chaincode on a peer and starts its service. The organisation's founder approves and commits the definition, as far as that is
     * still to be done.
     */
    void deploy(String chaincode, Peer founder, Peer peer) {
        List<String> words = new ArrayList<>(List.of(
                "chaincode",
                "deploy",
                "--json",
                "-c",
                Network.CHANNEL.name(),
                "--name=" + chaincode,
                "--address=" + Network.HOST + ":{{." + chaincode + "}}",
                "--policy=" + policy,
                "--peer=" + founder.address(),
                "--install-on=" + peer.address(),
                "--identity=" + founder.organisation().adminDirectory(),
                "--msp-id=" + founder.organisation().mspId()));
        if (chaincode.equals(BankContract.BANK)) {
            words.add("--collections=" + collections);
            words.add("--indexes=" + indexes);
        }
        packageIds.put(chaincode, Await.result("deploying " + chaincode + " on " + peer, () -> run(words)));
        serve(chaincode, peer);
    }

    /** Starts the service of a chaincode that a peer has installed. */
    void serve(String chaincode, Peer peer) {
        Await.success("starting " + chaincode + " for " + peer, () -> peer.serve(chaincode, packageIds.get(chaincode)));
    }

    private static String run(List<String> words) throws IOException {
        StringWriter output = new StringWriter();
        if (Grapevine.run(new PrintWriter(output, true), words) != 0) {
            throw new IOException(output.toString());
        }
        // The output also has progress messages when the command is slow.
        String json = output.toString()
                .lines()
                .filter(line -> line.startsWith("{"))
                .findFirst()
                .orElseThrow();
        return new ObjectMapper().readTree(json).path("package_id").asText();
    }
}
