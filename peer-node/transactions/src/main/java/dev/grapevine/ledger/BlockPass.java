package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.conflict.ReadCheck;
import dev.grapevine.ledger.definition.CollectionHistory;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.endorsement.EndorsementCheck;
import dev.grapevine.ledger.form.Invocation;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ParsedTransaction;
import dev.grapevine.ledger.form.ReadWriteSet.Namespace;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.form.UndecidableException;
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
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;

/** The pass over the transactions of one block, in their order. */
final class BlockPass {
    private final long number;
    private final StateStore store;
    private final StateDatabase database;
    private final EndorsementCheck endorsements;
    private final UpdateBuilder updates;
    private final ReadCheck reads;
    private final ByteString.Output codes = ByteString.newOutput();
    private final List<ByteString> ids = new ArrayList<>();
    private final Set<ByteString> endorsed = new HashSet<>();
    private final List<HistoryEntry> history = new ArrayList<>();
    private final PrivateSets privateSets = new PrivateSets();
    private final Map<Kind, Integer> kinds = new HashMap<>();

    BlockPass(long number, StateStore store, StateDatabase database, EndorsementCheck endorsements) {
        this.number = number;
        this.store = store;
        this.database = database;
        this.endorsements = endorsements;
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
        TxValidationCode code = transaction.fault();
        if (code == TxValidationCode.NOT_VALIDATED) {
            throw new UndecidableException("the creator of transaction " + ids.size()
                    + " has an Idemix identity, and this peer verifies only X.509 identities");
        }
        if (transaction.configuration() == null) {
            rules.requireJudgeable();
            if (transaction.invocation() != null) {
                code = judge(transaction, transaction.invocation());
            }
        }
        ByteString configuration = transaction.configuration();
        ChannelRules next = configuration == null ? rules : rules.next(configuration, number);
        accept(transaction.id(), code, configuration, transaction.invocation());
        return next;
    }

    /** Takes over what has been decided of the next transaction before. */
    ChannelRules accept(ByteString entry, TxValidationCode code, ChannelRules rules) {
        boolean valid = code == TxValidationCode.VALID;
        ParsedTransaction transaction = valid ? TransactionParser.parseValid(entry) : TransactionParser.parse(entry);
        ByteString configuration = transaction.configuration();
        accept(transaction.id(), code, configuration, transaction.invocation());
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

    private TxValidationCode judge(ExaminedTransaction transaction, Invocation invocation) {
        if (store.hasTransaction(transaction.id())) {
            return TxValidationCode.DUPLICATE_TXID;
        }
        if (invocation.fault() != TxValidationCode.VALID) {
            return invocation.fault();
        }
        TxValidationCode endorsement = endorsements.judge(invocation, transaction.endorsers());
        if (endorsement != TxValidationCode.VALID) {
            return endorsement;
        }
        if (!endorsed.add(transaction.id())) {
            return TxValidationCode.DUPLICATE_TXID;
        }
        return database == StateDatabase.COUCHDB && !CouchDbRules.allow(invocation.changes())
                ? TxValidationCode.INVALID_WRITESET
                : reads.judge(invocation.changes());
    }

    private void apply(Invocation invocation, Height version) {
        updates.add(invocation.changes(), version);
        for (Namespace namespace : invocation.changes().namespaces()) {
            for (KeyAccess.Write write : namespace.publicKeys().writes()) {
                history.add(new HistoryEntry(namespace.publicKeys().space(), write, ids.size(), invocation.time()));
            }
        }
    }

    /** The result of the block, once all its transactions have been decided. */
    ValidatedBlock outcome(Block block, Definitions definitions, ByteString previousHash, boolean trusted) {
        ByteString filter = codes.toByteString();
        // A snapshot of a ledger from before Fabric v1.4.2 has no commit hash, and a chain of hashes can begin only at
        // block 1.
        boolean hashed = number == 1 || !previousHash.isEmpty();
        return new ValidatedBlock(
                block,
                filter,
                hashed
                        ? CommitHash.of(filter, updates.updates().asHashedWith(database), previousHash)
                        : ByteString.EMPTY,
                ids,
                updates.updates(),
                Expiries.due(number, store, updates.updates()),
                Expiries.begun(number, updates.updates(), definitions),
                history,
                CollectionHistory.changes(store, updates.updates()),
                privateSets.list(definitions),
                kinds,
                trusted);
    }
}
