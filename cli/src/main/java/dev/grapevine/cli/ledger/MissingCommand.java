package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.channel.ChannelOption;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.console.Json;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.proto.admin.AcceptLossRequest;
import dev.grapevine.proto.admin.AcceptLossResult;
import dev.grapevine.proto.admin.AcceptedCollection;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.proto.admin.MissingSetStatus;
import dev.grapevine.replication.privdata.MissingReport;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the private data that a node lacks. */
@Command(
        name = "missing",
        description = {
            "Show a peer's missing private data: how long it has been missing, which peers were"
                    + " asked, and how they responded.",
            "Only for administrators of its organisation. The exit code is 1 if anything is missing whose loss was"
                    + " not accepted."
        },
        mixinStandardHelpOptions = true)
final class MissingCommand implements Callable<Integer> {
    private static final int MAX_LIMIT = 10_000;

    @Mixin
    private ConnectionOptions node;

    @Mixin
    private ChannelOption channel;

    @Option(
            names = "--limit",
            paramLabel = "N",
            defaultValue = "20",
            description = "Number of write sets to list individually, newest first (${DEFAULT-VALUE}).")
    private int limit;

    @Option(
            names = "--accept-loss",
            description =
                    "Let queries and DeliverWithPrivateData omit the data that is missing now, instead of failing.")
    private boolean acceptLoss;

    @Option(
            names = {"-n", "--chaincode"},
            paramLabel = "NAME",
            description = "The chaincode of --collection.")
    private String chaincodeName = "";

    @Option(names = "--collection", paramLabel = "NAME", description = "Accept the loss only for this collection.")
    private String collectionName = "";

    static void checkLimit(int limit) {
        if (limit < 0 || limit > MAX_LIMIT) {
            throw new WrongUsage("--limit must be between 0 and " + MAX_LIMIT);
        }
    }

    @Override
    public Integer call() {
        checkLimit(limit);
        if (chaincodeName.isEmpty() != collectionName.isEmpty() || (!acceptLoss && !collectionName.isEmpty())) {
            throw new WrongUsage("--chaincode and --collection need each other, and --accept-loss");
        }
        return acceptLoss ? accept() : list();
    }

    private int accept() {
        AcceptLossResult result = node.ask(connection -> new AdminClient(connection)
                .acceptLoss(AcceptLossRequest.newBuilder()
                        .setChannel(channel.name())
                        .setChaincode(chaincodeName)
                        .setCollection(collectionName)));
        ObjectNode json = Json.object().put("channel", channel.name()).put("height", result.getHeight());
        ArrayNode accepted = json.putArray("accepted");
        List<String> lines = new ArrayList<>();
        for (AcceptedCollection collection : result.getCollectionsList()) {
            accepted.addObject()
                    .put("chaincode", collection.getChaincode())
                    .put("collection", collection.getCollection())
                    .put("sets", collection.getSets());
            lines.add("collection %s of %s: reads now omit the data that is missing below block %d; write sets: %d"
                    .formatted(
                            collection.getCollection(),
                            collection.getChaincode(),
                            result.getHeight(),
                            collection.getSets()));
        }
        node.print(
                json,
                lines.isEmpty()
                        ? channel.name() + " has no loss of private data to accept"
                        : String.join(System.lineSeparator(), lines));
        return 0;
    }

    private int list() {
        MissingPrivateData missing =
                node.ask(connection -> new AdminClient(connection).privateData(channel.name(), false, limit));
        ObjectNode json = Json.object().put("channel", channel.name());
        List<String> lines = new ArrayList<>();
        ArrayNode collections = json.putArray("collections");
        for (MissingCollection collection : missing.getCollectionsList()) {
            collections
                    .addObject()
                    .put("chaincode", collection.getChaincode())
                    .put("collection", collection.getCollection())
                    .put("sets", collection.getSets())
                    .put("accepted", collection.getAccepted())
                    .put("age_seconds", collection.getAge());
            lines.add(describe(collection));
        }
        ArrayNode sets = json.putArray("sets");
        for (MissingSetStatus set : missing.getSetsList()) {
            sets.add(json(set));
            lines.add("%d:%d\t%s/%s\tsince %s\t%s"
                    .formatted(
                            set.getBlock(),
                            set.getTransaction(),
                            set.getChaincode(),
                            set.getCollection(),
                            Instant.ofEpochSecond(set.getSince()),
                            MissingReport.replies(set)));
        }
        node.print(
                json,
                lines.isEmpty()
                        ? "no private data of " + channel.name() + " is missing"
                        : String.join(System.lineSeparator(), lines));
        return missing.getCollectionsList().stream().allMatch(each -> each.getAccepted() == each.getSets()) ? 0 : 1;
    }

    private static String describe(MissingCollection collection) {
        return "collection %s of %s: %d missing"
                        .formatted(collection.getCollection(), collection.getChaincode(), collection.getSets())
                + (collection.getAccepted() < collection.getSets()
                        ? ", the oldest for " + collection.getAge() / 60 + " min"
                        : "")
                + (collection.getAccepted() > 0 ? "; the loss of " + collection.getAccepted() + " is accepted" : "");
    }

    private static ObjectNode json(MissingSetStatus set) {
        ObjectNode json = Json.object()
                .put("block", set.getBlock())
                .put("transaction", set.getTransaction())
                .put("transaction_id", set.getTransactionId())
                .put("chaincode", set.getChaincode())
                .put("collection", set.getCollection())
                .put("since", Instant.ofEpochSecond(set.getSince()).toString())
                .put("unobtainable", set.getUnobtainable());
        ArrayNode asked = json.putArray("asked");
        set.getRepliesList()
                .forEach(reply -> asked.addObject().put("peer", reply.getPeer()).put("reply", reply.getReply()));
        return json;
    }
}
