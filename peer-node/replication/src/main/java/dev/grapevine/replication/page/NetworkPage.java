package dev.grapevine.replication.page;

import static dev.grapevine.node.operations.JsonObject.writeArray;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.node.operations.JsonObject;
import dev.grapevine.node.operations.Page;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.MissingCollection;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.replication.privdata.MissingReport;
import dev.grapevine.state.Ledger;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Shows the network as this peer sees it: who is there, how far everybody is, and the latest blocks. A browser finds a page that keeps
 * itself up to date, a program the same as JSON.
 *
 * <p>Whoever may see the operations endpoint need not be a reader of the channels. So there are numbers, hashes, ids and codes, and never
 * a key, a value or an argument of a transaction.
 */
public final class NetworkPage implements Page {
    private static final int BLOCKS = 12;
    /** The most transactions of a block that are listed one by one. */
    private static final int TRANSACTIONS = 20;

    private static final long PATIENCE_SECONDS = 10;

    private final Supplier<CompletableFuture<NetworkView>> network;
    private final Function<ChannelId, Optional<ChannelLedger>> ledgers;
    private final Supplier<CompletableFuture<List<HealthFinding>>> health;
    private final Map<ChannelId, Described> described = new ConcurrentHashMap<>();

    /** The descriptions of a channel's latest blocks, which hold until a rebuild or a fork changes the ledger's revision. */
    private record Described(Optional<Object> revision, Map<Long, String> blocks) {}

    private NetworkPage(
            Supplier<CompletableFuture<NetworkView>> network,
            Function<ChannelId, Optional<ChannelLedger>> ledgers,
            Supplier<CompletableFuture<List<HealthFinding>>> health) {
        this.network = network;
        this.ledgers = ledgers;
        this.health = health;
    }

    /**
     * Adds {@code /} for people and {@code /network} for programs.
     *
     * @param network looks at the network
     * @param ledgers those of the joined channels
     */
    public static void addTo(
            Pages pages,
            Supplier<CompletableFuture<NetworkView>> network,
            Function<ChannelId, Optional<ChannelLedger>> ledgers,
            Supplier<CompletableFuture<List<HealthFinding>>> health) {
        Reply html = new Reply(200, "text/html; charset=utf-8", PageFiles.statusPage());
        Page forPeople = (method, body) -> html;
        pages.addGuarded("/", forPeople.readOnly());
        pages.addGuarded("/network", new NetworkPage(network, ledgers, health).readOnly());
    }

    @Override
    public Reply answer(String method, byte[] body) {
        CompletableFuture<List<HealthFinding>> failures = health.get().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS);
        NetworkView view =
                network.get().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        JsonObject page = json -> {
            json.writeStringField("self", view.self().hex());
            writeArray(json, "health", failures.join().stream().map(NetworkPage::failure));
            writeArray(
                    json,
                    "peers",
                    view.peers().getPeersList().stream()
                            .sorted(Comparator.comparing(
                                    peer -> !peer.getPkiId().equals(view.self().hex())))
                            .map(NetworkPage::peer));
            writeArray(json, "channels", view.channels().stream().map(this::channel));
        };
        return Reply.json(200, page.text());
    }

    private static JsonObject failure(HealthFinding failure) {
        return json -> {
            json.writeStringField("name", failure.name());
            json.writeStringField("severity", failure.severity().label());
            json.writeBooleanField("unready", failure.unready());
            json.writeStringField("channel", failure.channel());
            json.writeStringField("component", failure.component());
            json.writeStringField("reason", failure.reason());
            json.writeStringField("remedy", failure.remedy());
        };
    }

    private static JsonObject peer(ListedPeer peer) {
        return json -> {
            json.writeStringField("id", peer.getPkiId());
            json.writeStringField(
                    "endpoint",
                    peer.getInternalEndpoint().isEmpty() ? peer.getExternalEndpoint() : peer.getInternalEndpoint());
            for (Map.Entry<String, Object> field : PeerFields.of(peer).entrySet()) {
                json.writeObjectField(field.getKey(), field.getValue());
            }
        };
    }

    private static void writeMembers(JsonGenerator json, List<ListedPeer> members) throws IOException {
        writeArray(json, "members", members.stream().map(NetworkPage::peer));
        Map<String, Long> heights = new TreeMap<>();
        json.writeArrayFieldStart("gone");
        for (ListedPeer peer : members) {
            if (peer.getState() == ListedPeer.State.GONE) {
                json.writeString(peer.getPkiId());
            } else {
                heights.put(peer.getPkiId(), peer.getHeight());
            }
        }
        json.writeEndArray();
        writeNumbers(json, "heights", heights, id -> id);
    }

    private JsonObject channel(NetworkView.Channel channel) {
        List<String> blocks = ledgers.apply(channel.id())
                .map(ledger -> newest(channel, ledger))
                .orElse(List.of());
        return json -> {
            json.writeStringField("name", channel.id().name());
            writeUnsigned(json, "configuration", channel.configuration());
            json.writeStringField("leader", channel.leader().map(PkiId::hex).orElse(""));
            json.writeStringField("orderer", channel.orderer().orElse(""));
            json.writeStringField("halted", channel.halted().orElse(""));
            json.writeStringField("heap_need", channel.heapNeed().orElse(""));
            writeMembers(json, channel.members().getPeersList());
            writeArray(json, "missing_private_data", channel.missing().stream().map(NetworkPage::missing));
            json.writeStringField("fork", channel.agreement().getFork());
            writeArray(
                    json,
                    "agreement",
                    channel.agreement().getOrganisationsList().stream().map(NetworkPage::agreement));
            writeNumbers(json, "handed_on", channel.handedOn(), PkiId::hex);
            json.writeArrayFieldStart("blocks");
            for (String block : blocks) {
                json.writeRawValue(block);
            }
            json.writeEndArray();
        };
    }

    private static JsonObject agreement(OrganisationAgreement organisation) {
        return json -> {
            json.writeStringField("organisation", organisation.getMspId());
            json.writeStringField("result", organisation.getResult().name());
            if (organisation.getResult() != OrganisationAgreement.Result.NOT_COMPARED) {
                writeUnsigned(json, "block", organisation.getBlock());
                json.writeStringField("peer", organisation.getPeer());
            }
            json.writeStringField("description", organisation.getDescription());
        };
    }

    private static JsonObject missing(MissingCollection collection) {
        return json -> {
            json.writeStringField("chaincode", collection.getChaincode());
            json.writeStringField("collection", collection.getCollection());
            json.writeNumberField("sets", collection.getSets());
            json.writeNumberField("age_seconds", collection.getAge());
            if (collection.hasOldest()) {
                writeUnsigned(json, "oldest_block", collection.getOldest().getBlock());
                json.writeStringField("asked", MissingReport.replies(collection.getOldest()));
            }
        };
    }

    private static <K> void writeNumbers(
            JsonGenerator json, String name, Map<K, Long> numbers, Function<K, String> names) throws IOException {
        json.writeObjectFieldStart(name);
        for (Map.Entry<K, Long> number : numbers.entrySet()) {
            writeUnsigned(json, names.apply(number.getKey()), number.getValue());
        }
        json.writeEndObject();
    }

    private static void writeUnsigned(JsonGenerator json, String name, long number) throws IOException {
        json.writeFieldName(name);
        json.writeNumber(Long.toUnsignedString(number));
    }

    /** The latest blocks, the newest first. */
    private List<String> newest(NetworkView.Channel channel, ChannelLedger ledger) {
        Optional<Object> revision = ledger.revision();
        Map<Long, String> before = Optional.ofNullable(described.get(channel.id()))
                .filter(last -> revision.isPresent() && last.revision().equals(revision))
                .map(Described::blocks)
                .orElse(Map.of());
        Map<Long, String> known = new HashMap<>();
        List<String> blocks = new ArrayList<>();
        long height = ledger.height();
        for (long number = height - 1; number >= Math.max(0, height - BLOCKS); number--) {
            String text = before.get(number);
            if (text == null) {
                // The page is needed most when the disk, the archive or the memory fails, and the findings name that
                // cause.
                Optional<CommittedBlock> block = ledger.block(number)
                        .orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS)
                        .exceptionally(unreadable -> Optional.empty())
                        .join();
                if (block.isEmpty()) {
                    break;
                }
                text = block(block.get(), channel.origins().get(number)).text();
            }
            known.put(number, text);
            blocks.add(text);
        }
        described.put(channel.id(), new Described(revision, known));
        return blocks;
    }

    private static JsonObject block(CommittedBlock block, Ledger.@Nullable Arrival origin) {
        Map<String, Long> codes = block.transactions().stream()
                .collect(Collectors.groupingBy(
                        transaction -> transaction.code().name(), TreeMap::new, Collectors.counting()));
        return json -> {
            writeUnsigned(json, "number", block.number());
            json.writeStringField("hash", Hex.of(block.hash()));
            json.writeStringField("commit_hash", Hex.of(block.commitHash()));
            json.writeStringField(
                    "way", origin == null ? "UNKNOWN" : origin.source().name());
            json.writeStringField("from", origin == null ? "" : sender(origin));
            json.writeBooleanField("configuration", isConfiguration(block));
            writeNumbers(json, "codes", codes, code -> code);
            writeArray(
                    json,
                    "transactions",
                    block.transactions().stream().limit(TRANSACTIONS).map(NetworkPage::transaction));
        };
    }

    /** The page identifies a peer by its PKI-ID. */
    private static String sender(Ledger.Arrival origin) {
        return origin.peer() == null ? origin.sender() : origin.peer().hex();
    }

    private static boolean isConfiguration(CommittedBlock block) {
        return block.transactions().stream()
                .allMatch(only -> only.isValid() && only.chaincode().isEmpty());
    }

    private static JsonObject transaction(CommittedTransaction transaction) {
        return json -> {
            json.writeStringField("id", transaction.id());
            json.writeStringField("code", transaction.code().name());
        };
    }
}
