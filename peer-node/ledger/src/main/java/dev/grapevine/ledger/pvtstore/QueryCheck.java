package dev.grapevine.ledger.pvtstore;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.definition.Definition;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.privatedata.PrivateSet;
import dev.grapevine.ledger.privatedata.SetId;
import dev.grapevine.ledger.pvtstore.rows.AcceptedLoss;
import dev.grapevine.ledger.pvtstore.rows.HashSurvey;
import dev.grapevine.ledger.pvtstore.rows.MissingCounts;
import dev.grapevine.ledger.pvtstore.rows.MissingIndex;
import dev.grapevine.ledger.pvtstore.rows.MissingNote;
import dev.grapevine.ledger.pvtstore.rows.PrivateRows;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.StateKeys;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyedEntry;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.statedb.StateSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;

/**
 * Makes sure that one range or rich query of a collection has every current value. The peer knows only the hash of a key whose value it
 * lacks, so any such key fails every query of the collection.
 *
 * <p>The list of missing write sets normally shows all such keys. The collection's hashes are compared with its values only where it may not:
 * during a {@link MissingScan}, on a peer that is no longer a member, and where a change of metadata may have renewed a key whose write set is gone.
 */
final class QueryCheck {
    /** A query waits for this many write sets at most. */
    private static final int MAX_AWAITED = 1000;

    private final PrivateTables tables;
    private final CurrentState state;
    private final StoredPrivateValues values;
    private final StateSnapshot snapshot;
    private final Space collection;

    /** Whether the settings accept each loss, once a Go peer would have committed the block without the write set. */
    private final boolean isTolerant;

    /** @param keyHashes the keys whose current values are in the write set, and not in the snapshot */
    private record Need(long since, Set<ByteString> keyHashes) {}

    QueryCheck(
            PrivateTables tables,
            CurrentState state,
            StoredPrivateValues values,
            StateSnapshot snapshot,
            Space collection) {
        this.tables = tables;
        this.state = state;
        this.values = values;
        this.snapshot = snapshot;
        this.collection = collection;
        this.isTolerant = tables.acceptsEveryLoss(collection);
    }

    /** Returns the values that have arrived since the snapshot was taken, or throws as {@link StoredPrivateValues#arrivedLate} does. */
    List<KeyedEntry> run() {
        long heldSince = isTolerant ? tables.firstSecondOf(tables.settings.pullRetryThreshold()) : Long.MIN_VALUE;
        Optional<Definition.Collection> kept = state.definition(collection).filter(tables::keeps);
        // The list may still have write sets from a membership that has ended.
        Map<SetId, Need> needs = kept.isEmpty() ? Map.of() : needs(heldSince);
        values.await(needs.keySet());
        List<KeyedEntry> late = new ArrayList<>();
        needs.forEach((id, need) -> {
            PrivateSet set = values.arrived(id);
            // A set lacks keys, too, if they were purged or have expired since the snapshot was taken.
            if (need.since() >= heldSince && !set.keyHashes().containsAll(need.keyHashes())) {
                throw incomplete(tables.refusedReads.add(id));
            }
            values.entries(collection, set, key -> true).forEach(late::add);
        });
        if (!isTolerant) {
            requireUnlistedValues(kept, late);
        }
        tables.refusedReads.endQuery(collection);
        return late;
    }

    /** Compares a member's hashes with its values where a query would, and records the result in {@link RefusedReads}. */
    void rehearse() {
        boolean isAtRisk = state.definition(collection)
                .filter(tables::keeps)
                .filter(this::mayOutliveSets)
                .isPresent();
        if (isAtRisk && !isTolerant && MissingScan.isDone(snapshot) && !isRedefined() && !hasListedSets()) {
            lackingOnce(new HashSurvey(snapshot, collection), List.of())
                    .ifPresentOrElse(this::noteOutlived, () -> tables.refusedReads.endQuery(collection));
        }
    }

    /** A listed write set has its own report, and its keys would look lost. */
    private boolean hasListedSets() {
        return snapshot.read((open, options) -> MissingCounts.outstanding(open, options, collection)) > 0;
    }

    private Map<SetId, Need> needs(long heldSince) {
        long height = snapshot.height();
        return snapshot.read((open, options) -> {
            Map<SetId, Need> needs = new LinkedHashMap<>();
            MissingIndex.walk(open, options, collection, (id, note) -> {
                // A rollback leaves the notes of later blocks.
                if (id.block() >= height) {
                    return true;
                }
                boolean isFresh = note.since() >= values.freshSince;
                boolean isHeld = note.since() >= heldSince;
                if (!isHeld && (!isFresh || needs.size() == MAX_AWAITED)) {
                    return false;
                }
                Set<ByteString> keys = lackingKeys(open, options, note);
                if (keys.isEmpty()) {
                    return true;
                }
                if (needs.size() == MAX_AWAITED || (!isFresh && tables.note(id).isPresent())) {
                    throw incomplete(tables.refusedReads.add(id));
                }
                needs.put(id, new Need(note.since(), keys));
                return true;
            });
            return needs;
        });
    }

    private Set<ByteString> lackingKeys(RocksTables open, ReadOptions options, MissingNote note)
            throws RocksDBException {
        Set<ByteString> keys = new HashSet<>();
        for (var write : note.expected().writes().entrySet()) {
            byte[] key = StateKeys.entry(collection, write.getKey());
            byte[] row = open.db().get(open.of(Table.STATE), options, key);
            StateEntry hashed = row == null ? null : StateKeys.entry(row);
            if (hashed != null
                    && hashed.value().equals(write.getValue())
                    && !PrivateRows.matches(open.db().get(open.of(Table.PRIVATE_KEYS), options, key), hashed)) {
                keys.add(write.getKey());
            }
        }
        return keys;
    }

    private void requireUnlistedValues(Optional<Definition.Collection> kept, List<KeyedEntry> late) {
        HashSurvey survey = new HashSurvey(snapshot, collection);
        if (kept.isEmpty()) {
            // A peer without any value answers as a Go peer of a non-member does.
            if (survey.hasAnyValue() && findLacking(survey, late).isPresent()) {
                throw incomplete(tables.refusedReads.add(
                        collection, "this peer's organisation is not a member, and has only some of the values"));
            }
            return;
        }
        if (isRedefined()) {
            if (findLacking(survey, late).isPresent()) {
                throw incomplete("the chaincode was defined anew while this peer lacked a value");
            }
            return;
        }
        boolean isScanning = !MissingScan.isDone(snapshot);
        if (isScanning || mayOutliveSets(kept.get())) {
            lackingOnce(survey, late).ifPresent(version -> {
                throw incomplete(
                        isScanning
                                ? "this peer is still searching its ledger for missing private data"
                                : noteOutlived(version));
            });
        }
    }

    private boolean mayOutliveSets(Definition.Collection definition) {
        return tables.state.hasMetadata(collection.namespace())
                && (definition.blocksToLive() != 0 || tables.chain.base().height() > 0);
    }

    private String noteOutlived(Height version) {
        return tables.refusedReads.add(collection, "no write set has the value of a key with version " + version);
    }

    /** Whether the definition is newer than the snapshot, in which this peer may not have been a member. */
    private boolean isRedefined() {
        Space lifecycle = Space.ofPublic(DefinitionKeys.NAMESPACE);
        ByteString sequence = DefinitionKeys.sequence(collection.namespace().toStringUtf8());
        return !snapshot.entry(lifecycle, sequence).equals(Optional.ofNullable(tables.state.get(lifecycle, sequence)));
    }

    /** From a snapshot on in which a member has had every value, its list shows all that it lacks. */
    private Optional<Height> lackingOnce(HashSurvey survey, List<KeyedEntry> late) {
        AtomicLong passed = tables.surveyed.computeIfAbsent(collection, first -> new AtomicLong(Long.MAX_VALUE));
        long sequence = snapshot.read((open, options) -> options.snapshot().getSequenceNumber());
        if (sequence >= passed.get()) {
            return Optional.empty();
        }
        Optional<Height> lacking = findLacking(survey, late);
        if (lacking.isEmpty()) {
            passed.accumulateAndGet(sequence, Math::min);
        }
        return lacking;
    }

    private Optional<Height> findLacking(HashSurvey survey, List<KeyedEntry> late) {
        long accepted = tables.chain.use(open -> AcceptedLoss.below(open, collection));
        Set<ByteString> arrived =
                late.stream().map(entry -> Sha256.of(entry.key())).collect(Collectors.toSet());
        return survey.findLacking((keyHash, version) -> version.block() < accepted || arrived.contains(keyHash));
    }

    private EndorsementException incomplete(String cause) {
        return incomplete(collection, cause);
    }

    /** The gateway tries another peer when it reads the first words. */
    static EndorsementException incomplete(Space collection, String cause) {
        return new EndorsementException(Simulator.NOT_AVAILABLE + ": " + cause + ", so a query of collection "
                + collection + " could miss keys; try again, or ask another peer");
    }
}
