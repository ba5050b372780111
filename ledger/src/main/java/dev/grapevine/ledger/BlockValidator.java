package dev.grapevine.ledger;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.definition.Definitions;
import dev.grapevine.ledger.endorsement.EndorsementCheck;
import dev.grapevine.ledger.endorsement.EndorsementPolicies;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * Decides the blocks of a channel in order, as Fabric's committing peers do, and commits their effects. One thread at
 * a time; {@link #rules} may be asked from any.
 */
public final class BlockValidator {
    private final StateStore store;
    private final StateDatabase database;
    private volatile ChannelRules rules;
    private Definitions definitions;
    private EndorsementPolicies policies;

    /**
     * @param database of the peers whose verdicts are to be reproduced
     * @param rules of the newest configuration that is in the store; of the genesis block if there is none yet
     */
    public BlockValidator(StateStore store, StateDatabase database, ChannelRules rules) {
        this.store = store;
        this.database = database;
        this.rules = rules;
        this.definitions = new Definitions(store, rules.config());
        this.policies = new EndorsementPolicies(rules.config().policies());
    }

    /** Under which the blocks to come are to be examined. */
    public ChannelRules rules() {
        return rules;
    }

    /**
     * Decides a block and writes everything that follows from it at once.
     *
     * @param block the next one after those in the store; one that was examined under other rules is examined again
     * @throws dev.grapevine.ledger.form.UndecidableException if a transaction can be given no code: then the channel ends here
     */
    public ValidatedBlock commit(ExaminedBlock block) {
        return commit(block, () -> {});
    }

    /** Commits a block, and runs {@code validated} between its validation and its write. */
    public ValidatedBlock commit(ExaminedBlock block, Runnable validated) {
        BlockPass pass = begin(block.number());
        ChannelRules next = rules;
        if (block.number() == 0) {
            pass.acceptGenesis(block.block().getData().getData(0));
        } else {
            List<ExaminedTransaction> transactions = block.rules() == rules
                    ? block.transactions()
                    : rules.examine(block.block()).transactions();
            for (ExaminedTransaction transaction : transactions) {
                next = pass.decide(transaction, next);
            }
        }
        ValidatedBlock outcome =
                pass.outcome(block.block(), definitions, store.savepoint().commitHash());
        validated.run();
        return commit(outcome, next);
    }

    /**
     * Takes over what this peer has decided of a block before, which needs no signature checked, and writes all that follows from it.
     *
     * @param codes a byte for each transaction
     * @return empty, and nothing is written, if that does not lead to this commit hash
     */
    public Optional<ValidatedBlock> commit(Block block, ByteString codes, ByteString commitHash) {
        BlockPass pass = begin(block.getHeader().getNumber());
        ChannelRules next = rules;
        if (block.getHeader().getNumber() == 0) {
            pass.acceptGenesis(block.getData().getData(0));
        } else {
            for (int index = 0; index < codes.size(); index++) {
                TxValidationCode code = TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(index)));
                next = pass.accept(block.getData().getData(index), code, next);
            }
        }
        ValidatedBlock outcome =
                pass.outcome(block, definitions, store.savepoint().commitHash());
        return outcome.commitHash().equals(commitHash) ? Optional.of(commit(outcome, next)) : Optional.empty();
    }

    private BlockPass begin(long number) {
        if (number != store.savepoint().height()) {
            throw new IllegalArgumentException(
                    "the next block to validate is " + store.savepoint().height() + ", not " + number);
        }
        return new BlockPass(number, store, database, new EndorsementCheck(store, definitions, policies));
    }

    private ValidatedBlock commit(ValidatedBlock outcome, ChannelRules next) {
        store.commit(outcome);
        if (next != rules) {
            enter(next);
        } else if (outcome.updates().spaces().keySet().stream().anyMatch(Definitions::areIn)) {
            definitions.forget();
        }
        return outcome;
    }

    private void enter(ChannelRules next) {
        rules = next;
        definitions = new Definitions(store, next.config());
        policies = new EndorsementPolicies(next.config().policies());
    }
}
