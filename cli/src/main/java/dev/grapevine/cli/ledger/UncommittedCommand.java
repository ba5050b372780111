package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.admin.TransientStoreUse;
import dev.grapevine.proto.admin.UncommittedFilter;
import dev.grapevine.proto.admin.UncommittedSender;
import dev.grapevine.proto.admin.UncommittedSet;
import dev.grapevine.proto.admin.UncommittedSets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists or drops the write sets in a peer's transient store. */
@Command(
        name = "uncommitted",
        description = {
            "Show the private write sets that wait for their transactions in a peer's transient store, or drop them.",
            "Only for administrators of its organisation. If the transaction of a dropped write set is committed"
                    + " later, its private data is lost, unless another peer has it."
        },
        mixinStandardHelpOptions = true)
final class UncommittedCommand implements Runnable {
    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(
            names = {"-n", "--chaincode"},
            paramLabel = "NAME",
            description = "Only the write sets of this chaincode.")
    private String chaincode = "";

    @Option(names = "--collection", paramLabel = "NAME", description = "Only the write sets of this collection.")
    private String collection = "";

    @Option(
            names = "--sender",
            paramLabel = "SENDER",
            description = "Only the write sets of this sender, as the list names it.")
    private String sender = "";

    @Option(
            names = "--older-than",
            paramLabel = "DURATION",
            description = "Only the write sets that have waited at least this long.")
    private @Nullable Duration olderThan;

    @Option(names = "--drop", description = "Drop the selected write sets. It needs --older-than or a transaction ID.")
    private boolean drop;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "20",
            description = "Number of write sets to list individually, oldest first (${DEFAULT-VALUE}).")
    private int limit;

    @Parameters(paramLabel = "TXID", arity = "0..*", description = "Only the write sets of these transactions.")
    private List<String> transactions = new ArrayList<>();

    @Override
    public void run() {
        MissingCommand.checkLimit(limit);
        if (drop && olderThan == null && transactions.isEmpty()) {
            throw new WrongUsage("--drop needs --older-than or a transaction ID");
        }
        TransientStoreUse.Builder use = TransientStoreUse.newBuilder()
                .setChannel(channel.name())
                .setDrop(drop)
                .setLimit(limit);
        UncommittedFilter.Builder filter = use.getFilterBuilder()
                .setChaincode(chaincode)
                .setCollection(collection)
                .setSender(sender)
                .addAllTransactionIds(transactions);
        if (olderThan != null) {
            filter.setOlderThanSeconds(olderThan.toSeconds());
        }
        print(node.ask(connection -> new AdminClient(connection).transientStore(use)));
    }

    private void print(UncommittedSets found) {
        ObjectNode json = Json.object()
                .put("channel", channel.name())
                .put("dropped", drop)
                .put("count", found.getCount())
                .put("bytes", found.getBytes());
        List<String> lines = new ArrayList<>();
        lines.add("%s write sets of %s: %d, with %d bytes"
                .formatted(drop ? "dropped" : "uncommitted", channel.name(), found.getCount(), found.getBytes()));
        ArrayNode senders = json.putArray("senders");
        for (UncommittedSender from : found.getSendersList()) {
            senders.addObject()
                    .put("sender", from.getSender())
                    .put("count", from.getCount())
                    .put("bytes", from.getBytes());
            lines.add("from %s: %d, with %d bytes"
                    .formatted(Printable.of(from.getSender()), from.getCount(), from.getBytes()));
        }
        ArrayNode sets = json.putArray("sets");
        for (UncommittedSet set : found.getSetsList()) {
            Instant since = Instant.ofEpochSecond(set.getSince());
            sets.addObject()
                    .put("transaction_id", set.getTransactionId())
                    .put("chaincode", set.getChaincode())
                    .put("collection", set.getCollection())
                    .put("bytes", set.getBytes())
                    .put("since", since.toString())
                    .put("sender", set.getSender());
            lines.add("%s\t%s\t%d bytes\tsince %s\tfrom %s"
                    .formatted(
                            Printable.of(set.getTransactionId()),
                            Printable.of(set.getChaincode() + "/" + set.getCollection()),
                            set.getBytes(),
                            since,
                            Printable.of(set.getSender())));
        }
        node.print(json, String.join(System.lineSeparator(), lines));
    }
}
