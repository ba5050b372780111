package dev.grapevine.peer.page;

import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedBlock;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.node.operations.HealthCheck;
import dev.grapevine.node.operations.Page;
import dev.grapevine.node.operations.Pages;
import dev.grapevine.node.operations.Reply;
import dev.grapevine.peer.replication.BlockOrigin;
import dev.grapevine.privdata.MissingReport;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.admin.MissingCollection;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    private final HealthCheck health;
    /** The descriptions of the latest blocks, which do not change. */
    private final Map<ChannelId, Map<Long, String>> described = new ConcurrentHashMap<>();

    private NetworkPage(
            Supplier<CompletableFuture<NetworkView>> network,
            Function<ChannelId, Optional<ChannelLedger>> ledgers,
            HealthCheck health) {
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
            HealthCheck health) {
        Reply html = new Reply(200, "text/html; charset=utf-8", resource("network.html"));
        Page forPeople = (method, body) -> html;
        pages.addGuarded("/", forPeople.readOnly());
        pages.addGuarded("/network", new NetworkPage(network, ledgers, health).readOnly());
    }

    private static String resource(String name) {
        try (InputStream file = Objects.requireNonNull(NetworkPage.class.getResourceAsStream(name), name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public Reply answer(String method, byte[] body) {
        CompletableFuture<List<FailedCheck>> failures = health.run();
        NetworkView view =
                network.get().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
        Map<String, String> members = new LinkedHashMap<>();
        members.put("self", Reply.quoted(view.self().hex()));
        members.put("health", Reply.array(failures.join().stream().map(NetworkPage::failure)));
        members.put("peers", Reply.array(view.peers().stream().map(NetworkPage::peer)));
        members.put("channels", Reply.array(view.channels().stream().map(this::channel)));
        return Reply.json(200, Reply.object(members));
    }

    private static String failure(FailedCheck failure) {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("component", Reply.quoted(failure.component()));
        members.put("reason", Reply.quoted(failure.reason()));
        members.put("remedy", Reply.quoted(failure.remedy()));
        return Reply.object(members);
    }

    private static String peer(NetworkView.Peer peer) {
        Optional<ValidIdentity> identity = peer.identity();
        String endpoint = peer.member().preferredEndpoint();
        Map<String, String> members = new LinkedHashMap<>();
        members.put("id", Reply.quoted(peer.member().pkiId().hex()));
        members.put("name", Reply.quoted(identity.map(ValidIdentity::commonName).orElse(endpoint)));
        members.put(
                "organisation",
                Reply.quoted(identity.map(valid -> valid.mspId().name()).orElse("")));
        members.put("endpoint", Reply.quoted(endpoint));
        members.put("extended", Boolean.toString(peer.member().isExtended()));
        members.put("state", Reply.quoted(peer.state().name()));
        return Reply.object(members);
    }

    private String channel(NetworkView.Channel channel) {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("name", Reply.quoted(channel.id().name()));
        members.put("configuration", Long.toUnsignedString(channel.configuration()));
        members.put("leader", Reply.quoted(channel.leader().map(PkiId::hex).orElse("")));
        members.put("orderer", Reply.quoted(channel.orderer().orElse("")));
        members.put("halted", Reply.quoted(channel.halted().orElse("")));
        members.put("heights", numbers(channel.heights()));
        members.put("gone", Reply.array(channel.gone().stream().map(peer -> Reply.quoted(peer.hex()))));
        members.put(
                "missing_private_data", Reply.array(channel.missing().stream().map(NetworkPage::missing)));
        members.put("handed_on", numbers(channel.handedOn()));
        members.put(
                "blocks", Reply.array(ledgers.apply(channel.id()).stream().flatMap(ledger -> newest(channel, ledger))));
        return Reply.object(members);
    }

    private static String missing(MissingCollection collection) {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("chaincode", Reply.quoted(collection.getChaincode()));
        members.put("collection", Reply.quoted(collection.getCollection()));
        members.put("sets", Long.toString(collection.getSets()));
        members.put("age_seconds", Long.toString(collection.getAge()));
        if (collection.hasOldest()) {
            members.put(
                    "oldest_block", Long.toUnsignedString(collection.getOldest().getBlock()));
            members.put("asked", Reply.quoted(MissingReport.replies(collection.getOldest())));
        }
        return Reply.object(members);
    }

    private static String numbers(Map<PkiId, Long> ofPeers) {
        Map<String, String> members = new LinkedHashMap<>();
        ofPeers.forEach((peer, number) -> members.put(peer.hex(), Long.toUnsignedString(number)));
        return Reply.object(members);
    }

    /** The latest blocks, the newest first. */
    private Stream<String> newest(NetworkView.Channel channel, ChannelLedger ledger) {
        Map<Long, String> before = described.getOrDefault(channel.id(), Map.of());
        Map<Long, String> known = new HashMap<>();
        List<String> blocks = new ArrayList<>();
        long height = ledger.height();
        for (long number = height - 1; number >= Math.max(0, height - BLOCKS); number--) {
            String text = before.get(number);
            if (text == null) {
                Optional<CommittedBlock> block = ledger.block(number).join();
                if (block.isEmpty()) {
                    break;
                }
                text = block(block.get(), channel.origins().get(number));
                if (block.get().commitHash().isEmpty()) {
                    blocks.add(text);
                    continue;
                }
            }
            known.put(number, text);
            blocks.add(text);
        }
        described.put(channel.id(), known);
        return blocks.stream();
    }

    private static String block(CommittedBlock block, @Nullable BlockOrigin origin) {
        Map<String, Long> codes = block.transactions().stream()
                .collect(Collectors.groupingBy(
                        transaction -> transaction.code().name(), TreeMap::new, Collectors.counting()));
        Map<String, String> counts = new LinkedHashMap<>();
        codes.forEach((code, count) -> counts.put(code, count.toString()));
        Map<String, String> members = new LinkedHashMap<>();
        members.put("number", Long.toUnsignedString(block.number()));
        members.put("hash", Reply.quoted(Hex.of(block.hash())));
        members.put("commit_hash", Reply.quoted(Hex.of(block.commitHash())));
        members.put(
                "way",
                Reply.quoted(origin == null ? "STATE_TRANSFER" : origin.way().name()));
        members.put("from", Reply.quoted(origin == null ? "" : origin.name()));
        members.put("configuration", Boolean.toString(isConfiguration(block)));
        members.put("codes", Reply.object(counts));
        members.put(
                "transactions",
                Reply.array(block.transactions().stream().limit(TRANSACTIONS).map(NetworkPage::transaction)));
        return Reply.object(members);
    }

    private static boolean isConfiguration(CommittedBlock block) {
        return block.transactions().stream()
                .allMatch(only -> only.isValid() && only.chaincode().isEmpty());
    }

    private static String transaction(CommittedTransaction transaction) {
        Map<String, String> members = new LinkedHashMap<>();
        members.put("id", Reply.quoted(transaction.id()));
        members.put("code", Reply.quoted(transaction.code().name()));
        return Reply.object(members);
    }
}
