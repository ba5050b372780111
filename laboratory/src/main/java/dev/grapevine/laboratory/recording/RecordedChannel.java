package dev.grapevine.laboratory.recording;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.Replay;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.index.ChannelIndexes;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.pvtstore.ReplayedPrivateData;
import dev.grapevine.ledger.simulator.DocumentState;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.simulator.ReadTurns;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.RocksStateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ForkJoinPool;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** A recorded channel, which has as many of its blocks as the recorded peer had when it answered. */
final class RecordedChannel implements EndorsingChannel, AutoCloseable {
    private record Key(ByteString chaincode, ByteString key) {}

    private final Iterator<Block> blocks;
    private final Map<Height, TxPvtReadWriteSet> sets;
    private final ReplayedPrivateData privateData;
    private final ChannelIndexes indexes;
    private final RocksStateStore store;
    private final Replay replay;
    private final Map<Key, Deque<KeyModification>> history = new HashMap<>();

    /** @param blocks from the genesis block on */
    RecordedChannel(ChannelId name, Iterator<Block> blocks, Recording recording) {
        this.blocks = blocks;
        this.sets = recording.privateData(name.name());
        Recording.Settings settings = recording.settings();
        try {
            this.privateData = new ReplayedPrivateData(name);
        } catch (IOException e) {
            throw new CommandFailure("cannot store the state of " + name, e);
        }
        this.store = privateData.store();
        this.indexes = new ChannelIndexes(
                name,
                store,
                settings.database(),
                Recording.RELEASE.rules(),
                settings.queries(),
                Meters.NONE,
                Runnable::run);
        this.replay = new Replay(
                store,
                settings.database(),
                FabricReleases.of(Recording.RELEASE),
                SignatureProvider.fastest(),
                ForkJoinPool.commonPool());
    }

    /** Commits blocks until there are so many. */
    void advance(long height) {
        while (store.savepoint().height() < height) {
            replay.run(List.of(blocks.next()).iterator(), this::committed);
        }
    }

    private void committed(ValidatedBlock block) {
        for (int index = 0; index < block.codes().size(); index++) {
            if (block.codes().byteAt(index) == TxValidationCode.VALID_VALUE) {
                Height place = new Height(block.number(), index);
                remember(block.block().getData().getData(index), place);
                TransactionSets.split(place, sets.getOrDefault(place, TxPvtReadWriteSet.getDefaultInstance()))
                        .forEach((set, bytes) -> privateData.offer(set, bytes, replay.config()));
            }
        }
    }

    private void remember(ByteString envelope, Height place) {
        Invocation invocation = TransactionParser.parse(envelope).invocation();
        if (invocation == null) {
            return;
        }
        Payload payload = Recording.parse(
                Recording.parse(envelope, Envelope.getDefaultInstance()).getPayload(), Payload.getDefaultInstance());
        ChannelHeader header =
                Recording.parse(payload.getHeader().getChannelHeader(), ChannelHeader.getDefaultInstance());
        for (ReadWriteSet.Namespace chaincode : invocation.changes().namespaces()) {
            for (KeyAccess.Write write : chaincode.publicKeys().writes()) {
                history.computeIfAbsent(new Key(chaincode.name(), write.key()), first -> new ArrayDeque<>())
                        .addFirst(new KeyModification(
                                place,
                                header.getTxId(),
                                ClaimedTime.of(header.getTimestamp()),
                                write.value(),
                                write.isDeletion()));
            }
        }
    }

    @Override
    public ChannelConfig config() {
        return replay.config();
    }

    @Override
    public boolean hasTransaction(ByteString id) {
        return store.hasTransaction(id);
    }

    @Override
    public LedgerMoment moment() {
        return new Moment(store.moment(snapshot -> indexes.readers(snapshot, privateData.values(snapshot))));
    }

    @Override
    public void close() {
        store.close();
    }

    /** A moment of the temporary state, which stores no blocks and therefore cannot read a history. */
    private final class Moment implements LedgerMoment {
        private final LedgerMoment stored;

        Moment(LedgerMoment stored) {
            this.stored = stored;
        }

        @Override
        public ReadTurns turns() {
            return stored.turns();
        }

        @Override
        public Optional<DocumentState> documents() {
            return stored.documents();
        }

        @Override
        public @Nullable StateEntry get(Space space, ByteString key) {
            return stored.get(space, key);
        }

        @Override
        public @Nullable Height version(Space space, ByteString key) {
            return stored.version(space, key);
        }

        @Override
        public KeyCursor scan(ByteString namespace, ByteString start, ByteString end) {
            return stored.scan(namespace, start, end);
        }

        @Override
        public boolean hasMetadata(ByteString namespace) {
            return stored.hasMetadata(namespace);
        }

        @Override
        public long height() {
            return stored.height();
        }

        @Override
        public @Nullable StateEntry privateValue(Space collection, ByteString key) {
            return stored.privateValue(collection, key);
        }

        @Override
        public KeyCursor scanPrivate(Space collection, ByteString start, ByteString end) {
            return stored.scanPrivate(collection, start, end);
        }

        @Override
        public Iterator<KeyModification> history(ByteString chaincode, ByteString key) {
            return history.getOrDefault(new Key(chaincode, key), new ArrayDeque<>())
                    .iterator();
        }

        @Override
        public void close() {
            stored.close();
        }
    }
}
