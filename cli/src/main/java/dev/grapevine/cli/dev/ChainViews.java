package dev.grapevine.cli.dev;

import static dev.grapevine.cli.dev.PageQuery.await;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.console.Json;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.report.TransactionText;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads blocks, transactions and the history of keys for the web page. */
record ChainViews(PageQuery query) {
    private static final int BLOCKS = 25;
    private static final int CHANGES = 50;

    /** Two transactions do not share 64 bits of their IDs by chance. */
    private static final Pattern SHORTENED_ID = Pattern.compile("[0-9a-f]{16,63}");

    /** Lists the newest blocks below the parameter {@code before}. */
    ObjectNode blocks() throws IOException {
        ChannelLedger ledger = query.ledger();
        long end = query.get("before").isEmpty()
                ? ledger.height()
                : Math.min(ledger.height(), Long.parseLong(query.get("before")));
        ObjectNode json = Json.object();
        ArrayNode blocks = json.putArray("blocks");
        for (long above = end; above > 0 && end - above < BLOCKS; above--) {
            Optional<CommittedBlock> block = await(ledger.block(above - 1));
            if (block.isPresent()) {
                ArrayNode transactions = blocks.addObject()
                        .put("number", block.get().number())
                        .put("hash", Hex.of(block.get().hash()))
                        .putArray("transactions");
                for (CommittedTransaction transaction : block.get().transactions()) {
                    transactions.add(new TransactionView(transaction, ledger).json());
                }
            }
        }
        return json;
    }

    /** Describes the transaction at the parameter {@code position}, or the one with the parameter {@code id} in any channel. */
    Optional<ObjectNode> transaction() throws IOException {
        Layout layout = query.network().layout();
        if (!query.get("position").isEmpty()) {
            Height place = Height.parse(query.get("position"));
            Optional<CommittedTransaction> found = await(query.ledger().block(place.block())).stream()
                    .flatMap(block -> block.transactions().stream())
                    .filter(transaction -> transaction.place().equals(place))
                    .findFirst();
            return found.isEmpty()
                    ? Optional.empty()
                    : Optional.of(details(found.get(), layout.channel(query.get("channel"))));
        }
        for (ChannelId channel : layout.channels()) {
            Optional<CommittedTransaction> found =
                    find(query.network().ledger(channel.name(), reader(channel)), query.get("id"));
            if (found.isPresent()) {
                return Optional.of(details(found.get(), channel));
            }
        }
        return Optional.empty();
    }

    /** The ledger has no index for the beginning of an ID, so the blocks are searched for it, the newest first. */
    private static Optional<CommittedTransaction> find(ChannelLedger ledger, String id) throws IOException {
        if (!SHORTENED_ID.matcher(id).matches()) {
            return await(ledger.transaction(id));
        }
        Optional<CommittedTransaction> found = Optional.empty();
        for (long number = ledger.height() - 1; number >= 0 && found.isEmpty(); number--) {
            found = await(ledger.block(number)).stream()
                    .flatMap(block -> block.transactions().stream())
                    .filter(transaction -> transaction.id().startsWith(id))
                    .findFirst();
        }
        return found;
    }

    private ObjectNode details(CommittedTransaction transaction, ChannelId channel) throws IOException {
        return new TransactionView(transaction, query.network().ledger(channel.name(), reader(channel)))
                .details()
                .put("channel", channel.name())
                .put("organisation", reader(channel));
    }

    /** Returns the chosen organisation if it is in a channel, and otherwise the channel's first member. */
    private String reader(ChannelId channel) {
        List<String> members = query.network().layout().members(channel).stream()
                .map(Organisation::name)
                .toList();
        return members.contains(query.get("organisation")) ? query.get("organisation") : members.get(0);
    }

    /** Lists the newest changes of the public key in the parameter {@code key} that precede the version in {@code olderThan}. */
    ObjectNode history() throws IOException {
        ChannelLedger ledger = query.ledger();
        Height end = query.get("olderThan").isEmpty()
                ? Height.ofBlock(ledger.height())
                : Height.parse(query.get("olderThan"));
        ObjectNode json = Json.object();
        ArrayNode changes = json.putArray("changes");
        for (KeyModification change : changesBefore(end, CHANGES)) {
            String call = await(ledger.transaction(change.transactionId()))
                    .map(transaction -> new TransactionText(transaction).call())
                    .orElse("");
            changes.addObject()
                    .put("version", change.version().toString())
                    .put("time", PageText.time(change.timestamp()))
                    .put("call", call)
                    .put("value", change.isDeletion() ? "(deleted)" : PageText.value(change.value()))
                    .set(
                            "exactValue",
                            change.isDeletion() ? PageText.absent("deleted") : PageText.exact(change.value()));
            end = change.version();
        }
        return changesBefore(end, 1).isEmpty() ? json : json.put("next", end.toString());
    }

    private List<KeyModification> changesBefore(Height end, int limit) throws IOException {
        return await(query.ledger().historyBefore(query.get("chaincode"), query.get("key"), end, limit));
    }
}
