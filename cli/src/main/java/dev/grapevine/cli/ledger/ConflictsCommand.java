package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.ledger.explain.ContendedKeys;
import dev.grapevine.proto.state.Conflicts;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the most contended keys. */
@Command(
        name = "conflicts",
        description = {
            "List the keys of each chaincode that have caused the most MVCC conflicts and phantom reads.",
            "The count covers at most the newest 100,000 invalid transactions. Private data keys are shown as hashes."
        },
        mixinStandardHelpOptions = true)
public final class ConflictsCommand implements Runnable {
    @Mixin
    private ExplainerOptions explainer = new ExplainerOptions();

    @Option(names = "--from-block", paramLabel = "N", description = "Count the conflicts from this block on (0).")
    private long fromBlock;

    @Option(names = "--top", paramLabel = "N", description = "The number of keys of each chaincode, at most 100 (10).")
    private int top = 10;

    @Override
    public void run() {
        if (fromBlock < 0 || top < 1 || top > ContendedKeys.MAX_KEYS) {
            throw new WrongUsage(
                    "--from-block must not be negative, and --top must be between 1 and " + ContendedKeys.MAX_KEYS);
        }
        Conflicts found = explainer.conflicts(fromBlock, top);
        explainer.print(json(found), text(found));
    }

    public static ObjectNode json(Conflicts found) {
        ObjectNode json =
                Json.object().put("first_block", found.getFirstBlock()).put("conflicts", found.getConflicts());
        ArrayNode keys = json.putArray("keys");
        found.getKeysList()
                .forEach(key -> keys.addObject()
                        .put("chaincode", key.getChaincode())
                        .put("collection", key.getCollection())
                        .put("key", key.getKey())
                        .put("conflicts", key.getConflicts())
                        .put("last_block", key.getLastBlock()));
        return json;
    }

    private static String text(Conflicts found) {
        StringBuilder text =
                new StringBuilder("conflicts since block " + found.getFirstBlock() + ": " + found.getConflicts());
        String chaincode = null;
        for (Conflicts.Key key : found.getKeysList()) {
            if (!key.getChaincode().equals(chaincode)) {
                chaincode = key.getChaincode();
                text.append("\n\nchaincode " + chaincode + "\nconflicts  last block  key");
            }
            text.append("\n%9d  %10d  %s".formatted(key.getConflicts(), key.getLastBlock(), name(key)));
        }
        return text.toString();
    }

    /** Shows a key with its collection, if it has one. */
    public static String name(Conflicts.Key key) {
        return key.getKey()
                + (key.getCollection().isEmpty() ? "" : " (hash, in collection " + key.getCollection() + ")");
    }
}
