package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.console.ValueText;
import dev.grapevine.cli.node.HandBackCommand;
import dev.grapevine.proto.state.KeyState;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that work on ledgers. Values are shown as text if they are printable, else in hexadecimal. */
@Command(
        name = "ledger",
        description = "Read, explain, compare, validate, back up, prune and repair ledgers.",
        mixinStandardHelpOptions = true,
        subcommands = {
            BackupCommand.class,
            CompareCommand.class,
            ConflictsCommand.class,
            EraseCommand.class,
            ExplainCommand.class,
            HandBackCommand.class,
            HistoryCommand.class,
            MissingCommand.class,
            PruneCommand.class,
            QueryCommand.class,
            RebindCommand.class,
            RebuildCommand.class,
            ReconcileCommand.class,
            RepairCommand.class,
            ReplayCommand.class,
            ShowCommand.class,
            UncommittedCommand.class,
            VerifyLedgerCommand.class
        })
public final class LedgerCommand {
    static final String COLLECTION = "Read the data of this collection. Only for its members.";

    @Command(
            name = "get",
            description = {
                "Show the values of a chaincode's keys in a peer's world state.",
                "The exit code is 1 if one of them does not exist."
            },
            mixinStandardHelpOptions = true)
    int get(
            @Mixin ChaincodeOptions chaincode,
            @Option(names = "--collection", paramLabel = "NAME", description = COLLECTION) @Nullable String collection,
            @Parameters(paramLabel = "KEY", arity = "1..*", converter = KeyText.class, description = "The keys.")
                    List<String> keys) {
        return chaincode.ask(state -> {
            int exitCode = 0;
            for (String key : keys) {
                Optional<KeyState> found = collection == null ? state.get(key) : state.getPrivate(collection, key);
                if (found.isPresent()) {
                    print(chaincode, found.get(), "");
                } else {
                    chaincode.node().output().remark("there is no key '" + KeyText.of(key) + "'");
                    exitCode = 1;
                }
            }
            return exitCode;
        });
    }

    @Command(
            name = "list",
            description = "List a chaincode's keys and values in a peer's world state, in byte order.",
            mixinStandardHelpOptions = true)
    void list(
            @Mixin ChaincodeOptions chaincode,
            @Option(names = "--collection", paramLabel = "NAME", description = COLLECTION) @Nullable String collection,
            @Parameters(
                            index = "0",
                            arity = "0..1",
                            paramLabel = "START",
                            defaultValue = "",
                            converter = KeyText.class,
                            description = "The first key; by default the chaincode's first key.")
                    String start,
            @Parameters(
                            index = "1",
                            arity = "0..1",
                            paramLabel = "END",
                            defaultValue = "",
                            converter = KeyText.class,
                            description = "The end key, which is excluded; by default the list runs to the end.")
                    String end) {
        chaincode.tell(state -> state.list(collection, start, end)
                .forEachRemaining(key -> print(chaincode, key, KeyText.of(key.getKey()) + "\t")));
    }

    static void print(ChaincodeOptions chaincode, KeyState key, String before) {
        ObjectNode json = Json.object().put("key", key.getKey());
        ValueText.put(json, "value", key.getValue())
                .put("block", key.getBlock())
                .put("transaction", key.getTransaction());
        chaincode.node().print(json, before + ValueText.of(key.getValue()));
    }
}
