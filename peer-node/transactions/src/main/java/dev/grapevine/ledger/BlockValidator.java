package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.configuration.ConfigChanges;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.endorsement.EndorsementPolicies;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.Dispute;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Verdict;
import java.util.Optional;
import java.util.function.LongFunction;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Decides the blocks of a channel in order, as Fabric's committing peers do, and commits their effects. One thread at
 * a time; {@link #rules} may be asked from any.
 */
public final class BlockValidator {
    private final StateStore store;
    private final StateDatabase database;
    private final LongFunction<Optional<FabricRules>> releases;
    private volatile ChannelRules rules;
    private Definitions definitions;
    private EndorsementPolicies policies;

    /**
     * A block that has been decided but not yet written.
     *
     * @param next the rules for the blocks after it
     */
    public record Decision(ValidatedBlock outcome, ChannelRules next) {
        public Decision with(Dispute dispute) {
            return new Decision(outcome.with(dispute), next);
        }
    }

    /** Validates all blocks as the release does under which the configuration was read. */
    public BlockValidator(StateStore store, StateDatabase database, ChannelRules rules) {
        this(store, database, rules, any -> Optional.of(rules.config().rules()));
    }

    /**
     * @param database of the peers whose verdicts are to be reproduced
     * @param rules of the newest configuration that is in the store; of the genesis block if there is none yet
     * @param releases the rules for each block number. Where it names none, validation stops before a disputed block
     */
    public BlockValidator(
            StateStore store,
            StateDatabase database,
            ChannelRules rules,
            LongFunction<Optional<FabricRules>> releases) {
        this.releases = releases;
        this.store = store;
        this.database = database;
        this.rules = rules;
        this.definitions = new Definitions(store, rules.config());
        this.policies = new EndorsementPolicies(rules.config().policies());
        followRelease();
    }

    /** Returns the present configuration under the rules of the next block. */
    private Verdict<ChannelRules> wantedRules() {
        return rules.under(releases.apply(store.savepoint().height()).orElse(FabricRules.ORIGINAL));
    }

    private void followRelease() {
        wantedRules().accepted().filter(wanted -> wanted != rules).ifPresent(this::enter);
    }

    /** Under which the blocks to come are to be examined. */
    public ChannelRules rules() {
        return rules;
    }

    /**
     * Decides a block and writes everything that follows from it at once.
     *
     * @param block the next one after those in the store; one that was examined under other rules is examined again
     * @throws UndecidableException if a transaction can be given no code: then the channel ends here
     */
    public ValidatedBlock commit(ExaminedBlock block) {
        return commit(block, () -> {});
    }

    /** Commits a block, and runs {@code validated} between its validation and its write. */
    public ValidatedBlock commit(ExaminedBlock block, Runnable validated) {
        Decision decision = validate(block);
        validated.run();
        return commit(decision);
    }

    /** Decides the next block, and writes nothing. Fails as {@link #commit(ExaminedBlock)} does. */
    public Decision validate(ExaminedBlock block) {
        if (block.number() == 0) {
            Decision trusted = apply(block.block(), ByteString.EMPTY, false);
            return new BlockTrial(store, database, block)
                    .ofGenesis(trusted.outcome())
                    .map(trusted::with)
                    .orElse(trusted);
        }
        requireNext(block.number());
        Optional<FabricRules> named = releases.apply(block.number());
        Verdict<ChannelRules> wanted = wantedRules();
        if (named.isPresent() && !wanted.isAccepted()) {
            throw new UndecidableException(
                    "the channel's configuration is refused under the rules of Fabric " + named.get() + ": "
                            + wanted.rejection() + ". Check that the named release is the one that the Go peers run");
        }
        ExaminedBlock examined = block.rules() == rules ? block : rules.examine(block.block());
        Decision decision = new BlockTrial(store, database, examined).decide(definitions, policies);
        if (named.isEmpty() && decision.outcome().dispute().isPresent()) {
            throw new DisputedException(decision.outcome().dispute().get());
        }
        return decision;
    }

    /**
     * Works out what follows from the next block if its transactions have these codes. It checks no signature, and writes nothing.
     *
     * @param codes a byte for each transaction
     * @param trusted whether the codes are those of a replaced Go peer
     */
    public Decision apply(Block block, ByteString codes, boolean trusted) {
        long number = block.getHeader().getNumber();
        requireNext(number);
        BlockPass pass = new BlockPass(number, store, database, rules.config().rules(), definitions, policies);
        ChannelRules next = rules;
        if (number == 0) {
            pass.acceptGenesis(block.getData().getData(0));
        } else {
            for (int index = 0; index < codes.size(); index++) {
                TxValidationCode code = TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(index)));
                next = pass.accept(block.getData().getData(index), code, next);
            }
        }
        return new Decision(pass.outcome(block, commitHash(), trusted), next);
    }

    /** The commit hash of the last committed block. */
    public ByteString commitHash() {
        return store.savepoint().commitHash();
    }

    private void requireNext(long number) {
        if (number != store.savepoint().height()) {
            throw new IllegalArgumentException(
                    "the next block to validate is " + store.savepoint().height() + ", not " + number);
        }
    }

    /** Writes everything that follows from a decision about the next block. */
    public ValidatedBlock commit(Decision decision) {
        ValidatedBlock outcome = decision.outcome();
        store.commit(outcome);
        if (decision.next() != rules) {
            ConfigChanges.log(
                    rules.config(), decision.next().config(), store.savepoint().height() - 1);
            enter(decision.next());
        } else if (outcome.updates().spaces().keySet().stream().anyMatch(Definitions::areIn)) {
            definitions.forget();
        }
        followRelease();
        return outcome;
    }

    private void enter(ChannelRules next) {
        rules = next;
        definitions = new Definitions(store, next.config());
        policies = new EndorsementPolicies(next.config().policies());
    }
}
