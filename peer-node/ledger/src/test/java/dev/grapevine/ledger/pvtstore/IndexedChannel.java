package dev.grapevine.ledger.pvtstore;

import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.index.ChannelIndexes;
import dev.grapevine.ledger.index.QuerySettings;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.IndexCatalog;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import java.util.stream.Stream;

/** A {@link PrivateDataChannel} with indexes, which are built only when the test says so. */
final class IndexedChannel implements AutoCloseable {
    static final Space PUBLIC = Space.ofPublic("basic");
    static final Space OURS = PrivateDataChannel.space("ours");

    final PrivateDataChannel channel;
    final ChannelIndexes indexes;
    private final Queue<Runnable> builds = new ArrayDeque<>();
    private int writesLeft = Integer.MAX_VALUE;

    IndexedChannel(Path folder) {
        this(folder, FabricRules.ORIGINAL);
    }

    IndexedChannel(Path folder, FabricRules rules) {
        channel = new PrivateDataChannel(folder, 1000);
        indexes = new ChannelIndexes(
                HandmadeChannel.NAME,
                channel.store,
                StateDatabase.COUCHDB,
                rules,
                QuerySettings.defaults(),
                channel.meters,
                builds::add);
        channel.store.register(write -> {
            if (writesLeft-- <= 0) {
                throw new IllegalStateException("the process dies before this write");
            }
        });
        indexes.resume();
    }

    /** Declares indexes for the public keys and for the collection {@code ours}. */
    void declare(String... definitions) {
        List<IndexCatalog.Index> both = Stream.of(definitions)
                .map(MemoryDocuments::index)
                .flatMap(index -> Stream.of(new IndexCatalog.Index("", index), new IndexCatalog.Index("ours", index)))
                .toList();
        indexes.catalog().declare("basic", new IndexCatalog.Declaration(1, "basic:00", channel.height(), both));
    }

    void build() {
        buildFor(Integer.MAX_VALUE);
    }

    /** Runs the builds, and breaks them off after so many writes. */
    void buildFor(int writes) {
        writesLeft = writes;
        while (!builds.isEmpty()) {
            builds.remove().run();
        }
        writesLeft = Integer.MAX_VALUE;
    }

    LedgerMoment moment() {
        return channel.store.moment(snapshot -> indexes.readers(snapshot, channel.data.values(snapshot)));
    }

    <T> T read(Space space, Function<Documents, T> query) {
        try (LedgerMoment moment = moment()) {
            return query.apply(moment.documents().orElseThrow().in(space));
        }
    }

    @Override
    public void close() {
        indexes.close();
        channel.close();
    }
}
