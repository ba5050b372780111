package dev.grapevine.laboratory.bench.features;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.client.GatewayClient.Endorsed;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.laboratory.bench.features.Client.Call;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.ledger.compose.ChaincodeChanges;
import dev.grapevine.ledger.compose.DefinedChaincode;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;

/** Fills the channels of one kind of peer. Each content is written when the first row needs it, so a run of few rows is short. */
final class Ledgers {
    static final int KEYS = 50_000;
    static final int CHANGES = 1000;
    static final int SMALL_BLOCKS = 2000;
    static final int LARGE_BLOCKS = 50;

    /** This key lies behind all others. */
    static final int CHANGED_KEY = 9_000_000;

    private static final int KEYS_PER_TRANSACTION = 1000;

    private final Stand stand;
    private final Set<String> written = new HashSet<>();
    private final Map<Chain, String> newest = new EnumMap<>(Chain.class);
    private int documents;

    Ledgers(Stand stand) {
        this.stand = stand;
    }

    /** Returns the leader, once it has joined a channel and defined the chaincode there. */
    Client leaderIn(Chain chain) {
        once("definition in " + chain, () -> stand.deploy(stand.leader(), chain));
        return stand.leader();
    }

    Client withKeys() {
        return filled(
                "keys", Chain.STATE, () -> keys(Chain.STATE, 0, stand.size().of(KEYS), number -> value()));
    }

    Client withPrivateKeys() {
        int end = stand.size().of(KEYS);
        return filled(
                "private keys",
                Chain.STATE,
                () -> parts(0, end)
                        .mapToObj(from -> new Call(
                                "batch", LoadChaincode.COLLECTION, from, Math.min(KEYS_PER_TRANSACTION, end - from)))
                        .map(call -> stand.leader().endorse(Chain.STATE, call)));
    }

    /** The changes of one key fill whole blocks. */
    Client withHistory() {
        return filled(
                "history",
                Chain.STATE,
                () -> IntStream.range(0, stand.size().of(CHANGES))
                        .mapToObj(change -> write(Chain.STATE, CHANGED_KEY, 1, number -> value())));
    }

    /** Fills {@link Chain#SMALL_BLOCKS} or {@link Chain#LARGE_BLOCKS}. */
    Client withBlocks(Chain chain) {
        return filled(chain.name(), chain, () -> blocks(chain));
    }

    /** Returns transactions that write one key each. Only those of {@link Chain#LARGE_BLOCKS} are large. */
    Stream<Endorsed> blocks(Chain chain) {
        boolean large = chain == Chain.LARGE_BLOCKS;
        int bytes = large ? LoadChaincode.LARGE_BYTES : FeatureScript.VALUE_BYTES;
        return IntStream.range(0, stand.size().of(large ? LARGE_BLOCKS : SMALL_BLOCKS))
                .mapToObj(block -> write(chain, block, 1, number -> ValidChains.newValue(bytes)));
    }

    /** Returns a peer with rich queries, once it has at least this many JSON documents. */
    Client withDocuments(int count) {
        Client peer = stand.richPeer();
        once("definition in " + Chain.DOCUMENTS, () -> stand.deploy(peer, Chain.DOCUMENTS));
        if (documents < count) {
            String note = "n".repeat(FeatureScript.VALUE_BYTES);
            commit(
                    peer,
                    Chain.DOCUMENTS,
                    keys(
                            Chain.DOCUMENTS,
                            documents,
                            count,
                            number -> ByteString.copyFromUtf8(
                                    "{\"copy\":" + number + ",\"note\":\"" + note + "\",\"serial\":" + number + "}")));
            documents = count;
        }
        return peer;
    }

    /** Returns the follower, once it has all blocks of a channel. */
    Client followerIn(Chain chain) {
        Client follower = stand.follower();
        once("follower in " + chain, () -> {
            stand.join(follower, chain);
            follower.awaitCommit(chain, newest(chain));
        });
        return follower;
    }

    /** Returns the ID of the last transaction that {@link #commit} has sent to a channel. */
    String newest(Chain chain) {
        return Objects.requireNonNull(newest.get(chain));
    }

    /** Returns the transactions that write the keys from {@code first} to before {@code end}. */
    Stream<Endorsed> keys(Chain chain, int first, int end, IntFunction<ByteString> values) {
        return parts(first, end)
                .mapToObj(from -> write(chain, from, Math.min(KEYS_PER_TRANSACTION, end - from), values));
    }

    private static IntStream parts(int first, int end) {
        return IntStream.iterate(first, from -> from < end, from -> from + KEYS_PER_TRANSACTION);
    }

    static ByteString value() {
        return ValidChains.newValue(FeatureScript.VALUE_BYTES);
    }

    /** Returns a valid transaction that no peer has endorsed. */
    Endorsed write(Chain chain, int first, int keys, IntFunction<ByteString> values) {
        DefinedChaincode chaincode = stand.chaincode(chain);
        ChaincodeChanges changes = chaincode.changes();
        IntStream.range(first, first + keys)
                .forEach(number -> changes.write(FeatureScript.key(number), values.apply(number)));
        Envelope envelope = chaincode.transaction(changes);
        ByteString header = Invocation.parse(envelope.getPayload(), Payload.parser())
                .getHeader()
                .getChannelHeader();
        return new Endorsed(Invocation.parse(header, ChannelHeader.parser()).getTxId(), envelope);
    }

    /** Sends transactions straight to the orderer, waits until a peer has committed the last one, and returns the number of its block. */
    long commit(Client peer, Chain chain, Stream<Endorsed> transactions) {
        try (OrdererClient orderer = new OrdererClient(stand.toOrderer())) {
            transactions.forEachOrdered(transaction -> {
                orderer.submit(transaction.envelope());
                newest.put(chain, transaction.id());
            });
            orderer.finish();
        }
        return peer.awaitCommit(chain, newest(chain));
    }

    /** Times the commit of transactions at the last of the given peers, with the CPU time of all. */
    Cost timeCommit(List<Client> peers, Chain chain, List<Endorsed> transactions) {
        return Cost.ofOne(
                peers.stream().map(Client::handle).toList(),
                () -> commit(peers.getLast(), chain, transactions.stream()));
    }

    private Client filled(String content, Chain chain, Supplier<Stream<Endorsed>> transactions) {
        once(content, () -> commit(leaderIn(chain), chain, transactions.get()));
        return stand.leader();
    }

    void once(String content, Runnable writing) {
        if (!written.contains(content)) {
            writing.run();
            written.add(content);
        }
    }
}
