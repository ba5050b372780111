package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.privatedata.ExpectedSet;
import dev.grapevine.ledger.privatedata.HashedSet;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.state.KeyOrder;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/**
 * Finds the private keys of a Go peer that a change of metadata has renewed beyond the life of their write sets. Only the Go peer's state
 * database has such a value, and a CouchDB does not keep its bytes. The first pass over the blocks collects the keys whose metadata was changed,
 * and the second follows only those, so the memory does not grow with the other keys.
 */
public final class RenewedKeys {
    private static final Pattern COLLECTIONS = Pattern.compile("namespaces/fields/([^/]+)/Collections");
    private static final Comparator<Key> ORDER =
            Comparator.comparing(Key::collection).thenComparing(Key::hash, KeyOrder.BYTES);

    private final GoPeerFolder goPeer;
    private final ChannelId channel;
    private final MspId organisation;
    private final NavigableSet<Key> candidates = new TreeSet<>(ORDER);
    private final Map<Key, Life> lives = new TreeMap<>(ORDER);
    private final Map<Space, Definition.Collection> definitions = new HashMap<>();
    private final Set<Space> entitled = new HashSet<>();
    private final long height;

    /** A private key, by its hash. */
    public record Key(Space collection, ByteString hash) {}

    /**
     * A key whose value expires later than its write set.
     *
     * @param setExpiry the block that removes the write set
     */
    public record Renewed(Key key, long setExpiry) {}

    /** The blocks of a key's value and of its version. */
    private record Life(long written, long renewed) {}

    private interface BlockReader {
        void read(Block block, IntPredicate valid) throws IOException;
    }

    private RenewedKeys(Path folder, ChannelId channel, long height, MspId organisation) {
        this.height = height;
        this.goPeer = new GoPeerFolder(folder);
        this.channel = channel;
        this.organisation = organisation;
    }

    /** Returns the existing keys of this kind in an organisation's collections. It reads the blocks below {@code height}, and writes nothing. */
    public static List<Renewed> find(GoPeerSurvey peer, ChannelId channel, long height, MspId organisation)
            throws IOException {
        RenewedKeys keys = new RenewedKeys(peer.folder(), channel, height, organisation);
        keys.eachBlock(keys::collect);
        if (keys.candidates.isEmpty()) {
            return List.of();
        }
        keys.begin(peer.snapshots());
        keys.eachBlock(keys::follow);
        return keys.result();
    }

    private void eachBlock(BlockReader reader) throws IOException {
        try (BlockFiles blocks = goPeer.blocks(channel, 0)) {
            for (long next = 0; next < height; ) {
                Optional<Block> block = blocks.next();
                if (block.isEmpty()) {
                    return;
                }
                ByteString codes = ChainReview.codes(block.get());
                reader.read(
                        block.get(),
                        index -> index < codes.size() && codes.byteAt(index) == TxValidationCode.VALID_VALUE);
                next = block.get().getHeader().getNumber() + 1;
            }
        }
    }

    private void collect(Block block, IntPredicate valid) {
        for (HashedSet set : HashedSet.of(block, valid)) {
            Space collection = set.in(0).collection();
            Set<ByteString> written = ExpectedSet.of(set.hashes()).writes().keySet();
            set.hashes().metadataWrites().stream()
                    .filter(write -> !written.contains(write.key()))
                    .forEach(write -> candidates.add(new Key(collection, HashedSet.copy(write.key()))));
        }
    }

    /** A Go peer that has joined from a snapshot has the earlier definitions only in its snapshots. Any key may have existed then. */
    private void begin(Path snapshots) throws IOException {
        Optional<Path> snapshot = Takeover.genesis(goPeer, channel).isPresent()
                ? Optional.empty()
                : Takeover.newestSnapshot(snapshots, channel);
        if (snapshot.isPresent()) {
            Snapshot.open(snapshot.get())
                    .publicState(
                            row -> define(row.space(), row.key(), row.entry().value()));
            try (BlockFiles blocks = goPeer.blocks(channel, 0)) {
                long before = blocks.next().orElseThrow().getHeader().getNumber() - 1;
                candidates.forEach(key -> lives.put(key, new Life(before, before)));
            }
        }
    }

    private void follow(Block block, IntPredicate valid) throws IOException {
        long number = block.getHeader().getNumber();
        for (int index = 0; index < block.getData().getDataCount(); index++) {
            Optional<ReadWriteSet> changes = valid.test(index)
                    ? TransactionParser.changes(block.getData().getData(index))
                    : Optional.empty();
            for (ReadWriteSet.Namespace namespace :
                    changes.map(ReadWriteSet::namespaces).orElse(List.of())) {
                for (KeyAccess.Write write : namespace.publicKeys().writes()) {
                    define(namespace.name(), write.key(), write.value());
                }
                namespace.collections().forEach(access -> follow(access, number));
            }
        }
    }

    private void follow(KeyAccess access, long block) {
        for (KeyAccess.Write write : access.writes()) {
            // The candidate is a copy, which does not keep the block in memory.
            Key key = candidates.ceiling(new Key(access.space(), write.key()));
            if (new Key(access.space(), write.key()).equals(key)) {
                lives.compute(key, (same, life) -> write.isDeletion() ? null : new Life(block, block));
            }
        }
        for (KeyAccess.MetadataWrite write : access.metadataWrites()) {
            lives.computeIfPresent(
                    new Key(access.space(), write.key()),
                    (key, life) -> exists(key, life, block) ? new Life(life.written(), block) : null);
        }
    }

    private void define(ByteString namespace, ByteString key, ByteString value) throws IOException {
        Matcher field = COLLECTIONS.matcher(namespace.equals(DefinitionKeys.NAMESPACE) ? key.toStringUtf8() : "");
        if (field.matches()) {
            ByteString chaincode = ByteString.copyFromUtf8(field.group(1));
            CollectionHistory.all(StateData.parseFrom(value).getBytes(), chaincode)
                    .forEach((name, definition) -> {
                        definitions.put(new Space(chaincode, name), definition);
                        if (definition.names(organisation)) {
                            entitled.add(new Space(chaincode, name));
                        }
                    });
        }
    }

    /** Returns the block that removes what a block has written to a collection; 0 for never. */
    private long expiry(Key key, long block) {
        Definition.Collection definition = definitions.get(key.collection());
        return definition == null ? 0 : definition.expiry(block);
    }

    /** Whether a key exists for the transactions of a block. */
    private boolean exists(Key key, Life life, long block) {
        long expiry = expiry(key, life.renewed());
        return expiry == 0 || Long.compareUnsigned(block, expiry) <= 0;
    }

    private List<Renewed> result() {
        List<Renewed> renewed = new ArrayList<>();
        lives.forEach((key, life) -> {
            long setExpiry = expiry(key, life.written());
            if (entitled.contains(key.collection())
                    && setExpiry != expiry(key, life.renewed())
                    && exists(key, life, height)) {
                renewed.add(new Renewed(key, setExpiry));
            }
        });
        return renewed;
    }
}
