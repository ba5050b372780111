package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.TransactionScan;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.BlockValidator.Decision;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.endorsement.EndorsementPolicies;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.Dispute;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Decides one block, and finds out whether Fabric's releases agree on it. Only a block with something that they are known to treat differently is
 * decided again under each release's rules, so the usual block has one pass. The store is only read.
 */
final class BlockTrial {
    private final StateStore store;
    private final StateDatabase database;
    private final ChannelRules rules;
    private final Block block;
    private final List<ExaminedTransaction> transactions;
    private final boolean hasConfiguration;

    /** The transactions whose signatures are checked again for each release. The others cannot differ in them. */
    private final BitSet doubtful = new BitSet();

    private boolean hasDoubtfulValue;

    BlockTrial(StateStore store, StateDatabase database, ExaminedBlock examined) {
        this.store = store;
        this.database = database;
        this.rules = examined.rules();
        this.block = examined.block();
        this.transactions = examined.transactions();
        this.hasConfiguration = examined.hasConfiguration();
    }

    /**
     * Returns the decision under the rules with which the block was examined. Its outcome has the dispute, if there is one.
     *
     * @throws UndecidableException if those rules give the block no result
     */
    Decision decide(Definitions definitions, EndorsementPolicies policies) {
        Decision own;
        try {
            own = pass(rules, transactions, definitions, policies);
        } catch (UndecidableException e) {
            doubtful.set(0, transactions.size());
            throw dispute(new Dispute.Refused(String.valueOf(e.getMessage())))
                    .<UndecidableException>map(DisputedException::new)
                    .orElse(e);
        }
        if (hasConfiguration || rules.dependsOnRelease()) {
            doubtful.set(0, transactions.size());
        }
        if (doubtful.isEmpty() && !hasDoubtfulValue) {
            return own;
        }
        return dispute(resultOf(own.outcome())).map(own::with).orElse(own);
    }

    /** Returns the dispute about a genesis block whose configuration some release refuses. */
    Optional<Dispute> ofGenesis(ValidatedBlock outcome) {
        if (!rules.dependsOnRelease()) {
            return Optional.empty();
        }
        SortedMap<FabricRules, Dispute.Result> results = new TreeMap<>();
        for (FabricRules release : FabricRules.values()) {
            Verdict<ChannelRules> read = rules.under(release);
            results.put(
                    release,
                    read.isAccepted()
                            ? resultOf(outcome)
                            : new Dispute.Refused(read.rejection().detail()));
        }
        return dispute(results);
    }

    private Decision pass(
            ChannelRules under,
            List<ExaminedTransaction> examined,
            Definitions definitions,
            EndorsementPolicies policies) {
        if (hasConfiguration) {
            // The intake has checked this too, but perhaps under other rules.
            TransactionScan.checkConfiguration(
                            block.getData().getDataList(), under.config().rules())
                    .ifPresent(why -> {
                        throw new UndecidableException(why.detail());
                    });
        }
        BlockPass pass = new BlockPass(
                block.getHeader().getNumber(), store, database, under.config().rules(), definitions, policies);
        ChannelRules next = under;
        for (int index = 0; index < examined.size(); index++) {
            long differences = policies.differencesMet();
            next = pass.decide(examined.get(index), next);
            if (examined.get(index).dependsOnRelease() || policies.differencesMet() != differences) {
                doubtful.set(index);
            }
        }
        ValidatedBlock outcome = pass.outcome(block, store.savepoint().commitHash(), false);
        hasDoubtfulValue |= pass.dependsOnRelease();
        return new Decision(outcome, next);
    }

    /** A release that refuses the present configuration has stopped earlier, so it has no result. */
    private Optional<Dispute> dispute(Dispute.Result own) {
        SortedMap<FabricRules, Dispute.Result> results = new TreeMap<>();
        for (FabricRules release : FabricRules.values()) {
            rules.under(release)
                    .accepted()
                    .ifPresent(other -> results.put(release, other == rules ? own : resultUnder(other)));
        }
        return dispute(results);
    }

    private Optional<Dispute> dispute(SortedMap<FabricRules, Dispute.Result> results) {
        boolean agree = results.values().stream().distinct().count() == 1
                || results.values().stream().allMatch(Dispute.Refused.class::isInstance);
        List<ByteString> ids =
                transactions.stream().map(ExaminedTransaction::id).toList();
        return agree
                ? Optional.empty()
                : Optional.of(new Dispute(block.getHeader().getNumber(), ids, results));
    }

    private Dispute.Result resultUnder(ChannelRules other) {
        try {
            List<ExaminedTransaction> examined = new ArrayList<>(transactions);
            doubtful.stream()
                    .forEach(index ->
                            examined.set(index, other.examine(block.getData().getData(index))));
            return resultOf(pass(
                            other,
                            examined,
                            new Definitions(store, other.config()),
                            new EndorsementPolicies(other.config().policies()))
                    .outcome());
        } catch (UndecidableException e) {
            return new Dispute.Refused(String.valueOf(e.getMessage()));
        }
    }

    private static Dispute.Result resultOf(ValidatedBlock outcome) {
        return new Dispute.Committed(outcome.codes(), outcome.commitHash());
    }
}
