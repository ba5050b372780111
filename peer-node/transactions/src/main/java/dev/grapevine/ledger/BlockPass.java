package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.release.FabricRules.Change;
import dev.grapevine.ledger.conflict.Conflict;
import dev.grapevine.ledger.conflict.ConflictReasons;
import dev.grapevine.ledger.conflict.ReadCheck;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.endorsement.EndorsementCheck;
import dev.grapevine.ledger.endorsement.EndorsementPolicies;
import dev.grapevine.ledger.endorsement.PolicyReasons;
import dev.grapevine.ledger.endorsement.UnmetPolicy;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ParsedTransaction;
import dev.grapevine.ledger.form.ReadWriteSet.Namespace;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.reason.Wording;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.ledger.store.ValidatedBlock.HistoryEntry;
import dev.grapevine.ledger.store.ValidatedBlock.Kind;
import dev.grapevine.ledger.update.CommitHash;
import dev.grapevine.ledger.update.CouchDbRules;
import dev.grapevine.ledger.update.UpdateBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** The pass over the transactions of one block, in their order. */
final class BlockPass {
    private final long number;
    private final StateStore store;
    private final StateDatabase database;

    private final FabricRules release;

    private final Definitions definitions;
    private final EndorsementPolicies policies;
    private final EndorsementCheck endorsements;
    private final UpdateBuilder updates;
    private final ReadCheck reads;
    private final ByteString.Output codes = ByteString.newOutput();
    private final List<ByteString> ids = new ArrayList<>();
    private final Map<ByteString, Height> endorsed = new HashMap<>();
    private final SortedMap<Integer, Reason> reasons = new TreeMap<>();
    private final List<HistoryEntry> history = new ArrayList<>();
    private final PrivateSets privateSets = new PrivateSets();
    private final Map<Kind, Integer> kinds = new HashMap<>();
    private boolean hasMetDifference;

    BlockPass(
            long number,
            StateStore store,
            StateDatabase database,
            FabricRules release,
            Definitions definitions,
            EndorsementPolicies policies) {
        this.number = number;
        this.store = store;
        this.database = database;
        this.release = release;
        this.definitions = definitions;
        this.policies = policies;
        this.endorsements = new EndorsementCheck(store, definitions, policies);
        this.updates = new UpdateBuilder(store);
        this.reads = new ReadCheck(store, updates.updates());
    }

    /** Takes a genesis block's only entry unchecked: joining a channel means trusting its genesis block. */
    void acceptGenesis(ByteString entry) {
        TransactionParser.genesisConfiguration(entry)
                .ifPresent(configuration -> updates.addConfiguration(configuration, new Height(number, 0)));
        note(TransactionParser.parse(entry).id(), TxValidationCode.VALID, null);
    }

    private void note(ByteString id, TxValidationCode code, @Nullable Invocation invocation) {
        Kind kind = invocation == null
                ? new Kind(code, ByteString.EMPTY, ByteString.EMPTY)
                : new Kind(code, invocation.chaincode(), invocation.version());
        kinds.merge(kind, 1, Integer::sum);
        ids.add(id);
        codes.write(code.getNumber());
    }

    /**
     * Decides the next transaction.
     *
     * @return the rules that follow, which are others after a valid configuration
     */
    ChannelRules decide(ExaminedTransaction transaction, ChannelRules rules) {
        Reason reason = transaction.fault();
        if (reason != null && reason.code() == TxValidationCode.NOT_VALIDATED) {
            throw new UndecidableException(reason.text());
        }
        if (transaction.configuration() == null) {
            rules.requireJudgeable();
            if (transaction.invocation() != null) {
                reason = judge(transaction, asRead(transaction.invocation()), rules);
            }
        }
        ByteString configuration = transaction.configuration();
        ChannelRules next = configuration == null ? rules : rules.next(configuration, number);
        if (reason != null) {
            reasons.put(ids.size(), reason);
        }
        accept(
                transaction.id(),
                reason == null ? TxValidationCode.VALID : reason.code(),
                configuration,
                transaction.invocation());
        return next;
    }

    /** Takes over what has been decided of the next transaction before. */
    ChannelRules accept(ByteString entry, TxValidationCode code, ChannelRules rules) {
        boolean valid = code == TxValidationCode.VALID;
        ParsedTransaction transaction = valid ? TransactionParser.parseValid(entry) : TransactionParser.parse(entry);
        ByteString configuration = transaction.configuration();
        Invocation invocation = transaction.invocation();
        // A conflict can be explained without a signature check.
        if (invocation != null
                && (code == TxValidationCode.MVCC_READ_CONFLICT || code == TxValidationCode.PHANTOM_READ_CONFLICT)) {
            Reason reason = conflict(asRead(invocation));
            if (reason != null && reason.code() == code) {
                reasons.put(ids.size(), reason);
            }
        }
        accept(transaction.id(), code, configuration, invocation);
        return valid && configuration != null ? rules.accept(configuration, number) : rules;
    }

    private void accept(
            ByteString id, TxValidationCode code, @Nullable ByteString configuration, @Nullable Invocation invocation) {
        Height version = new Height(number, ids.size());
        if (code == TxValidationCode.VALID && configuration != null) {
            updates.addConfiguration(configuration, version);
        } else if (code == TxValidationCode.VALID && invocation != null) {
            apply(invocation, version);
        }
        if (invocation != null) {
            privateSets.add(ids.size(), id, code, invocation);
        }
        note(id, code, invocation);
    }

    /** Returns the reason why a transaction is invalid, or null if it is valid. */
    private @Nullable Reason judge(ExaminedTransaction transaction, Invocation invocation, ChannelRules rules) {
        if (store.hasTransaction(transaction.id())) {
            return new Reason(TxValidationCode.DUPLICATE_TXID, "An earlier block has a transaction with the same ID.");
        }
        if (invocation.fault() != null) {
            return invocation.fault();
        }
        Height position = new Height(number, ids.size());
        UnmetPolicy unmet = endorsements.judge(invocation, transaction.endorsers(), position);
        if (unmet != null) {
            return explain(
                    unmet.code(),
                    () -> new PolicyReasons(policies, rules.signatures())
                            .of(unmet, invocation.endorsements(), transaction.endorsers()));
        }
        Height first = endorsed.putIfAbsent(transaction.id(), position);
        if (first != null) {
            return new Reason(
                    TxValidationCode.DUPLICATE_TXID, "Transaction " + first + " of the same block has the same ID.");
        }
        Reason refusal = database == StateDatabase.COUCHDB ? refusalOfCouchDb(invocation) : null;
        return refusal == null ? conflict(invocation) : refusal;
    }

    /** The invocation as this release reads it. The releases agree on its writes and endorsements. */
    private Invocation asRead(Invocation invocation) {
        Invocation inV2 = invocation.inV2();
        hasMetDifference |= inV2 != null;
        return inV2 == null || release.has(Change.V3_LIBRARIES) ? invocation : inV2;
    }

    /** The second library refuses only what the first refuses, so a transaction that can be stored is scanned once. */
    private @Nullable Reason refusalOfCouchDb(Invocation invocation) {
        Reason first = CouchDbRules.refusal(invocation.changes(), JsonLibrary.FIRST);
        if (first == null) {
            return null;
        }
        Reason second = CouchDbRules.refusal(invocation.changes(), JsonLibrary.SECOND);
        hasMetDifference |= second == null;
        return release.has(Change.JSON_V2) ? second : first;
    }

    private @Nullable Reason conflict(Invocation invocation) {
        Conflict conflict = reads.firstConflict(invocation.changes());
        return conflict == null
                ? null
                : explain(conflict.code(), () -> new ConflictReasons(number, store, updates.updates()).of(conflict));
    }

    private Reason explain(TxValidationCode code, Supplier<Reason> explanation) {
        return Wording.guarded(code, new Height(number, ids.size()), explanation);
    }

    private void apply(Invocation invocation, Height version) {
        updates.add(invocation.changes(), version);
        for (Namespace namespace : invocation.changes().namespaces()) {
            for (KeyAccess.Write write : namespace.publicKeys().writes()) {
                history.add(new HistoryEntry(namespace.publicKeys().space(), write, ids.size(), invocation.time()));
            }
        }
    }

    /**
     * Whether a value or a message that this pass has met might give another code or commit hash under another release's rules. It is false for
     * ordinary data. The answer is complete after the last transaction.
     */
    boolean dependsOnRelease() {
        return hasMetDifference
                || (database == StateDatabase.COUCHDB && updates.updates().dependOnJsonLibrary());
    }

    /** The result of the block, once all its transactions have been decided. */
    ValidatedBlock outcome(Block block, ByteString previousHash, boolean trusted) {
        ByteString filter = codes.toByteString();
        // A snapshot of a ledger from before Fabric v1.4.2 has no commit hash, and a chain of hashes can begin only at
        // block 1.
        boolean hashed = number == 1 || !previousHash.isEmpty();
        return new ValidatedBlock(
                block,
                filter,
                hashed
                        ? CommitHash.of(
                                filter, updates.updates().asHashedWith(database, JsonLibrary.of(release)), previousHash)
                        : ByteString.EMPTY,
                ids,
                updates.updates(),
                Expiries.due(number, store, updates.updates()),
                Expiries.begun(number, updates.updates(), definitions),
                history,
                CollectionHistory.changes(store, updates.updates()),
                privateSets.list(definitions),
                kinds,
                reasons,
                trusted,
                Optional.empty());
    }
}
