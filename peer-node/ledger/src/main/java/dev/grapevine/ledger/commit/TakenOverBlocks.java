package dev.grapevine.ledger.commit;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.BlockValidator.Decision;
import dev.grapevine.ledger.ChannelRules;
import dev.grapevine.ledger.DisputedException;
import dev.grapevine.ledger.ExaminedBlock;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.GoResults;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.store.Dispute;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.util.Optional;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides the blocks that a replaced Go peer has validated before. The Go peer's codes stand in where this peer cannot validate, as in
 * Fabric's own rebuild of its databases. Where both peers have a result and the results lead to different states, validation stops, because
 * only the operator can tell which peer is right. For the thread that commits.
 *
 * <p>Validation also stops if the codes do not lead to the Go peer's commit hash. With CouchDB, a block that changes
 * only a key's metadata is exempt, because its hash depends on the Go peer's cache.
 */
final class TakenOverBlocks {
    private static final Logger LOG = LoggerFactory.getLogger(TakenOverBlocks.class);
    private static final String TO_TRUST = LedgerKeys.TRUST_VALIDATION_CODES.name();

    private final ChannelId channel;
    private final BlockStore chain;
    private final GoResults results;
    private final ValidationSettings settings;
    /** Results are added only while the ledger is closed. */
    private final long height;
    /** A Go peer that computes no commit hashes still stores those that come with other peers' blocks, and nobody signs them. */
    private final boolean hasOwnHashes;

    private String loggedReason = "";

    TakenOverBlocks(ChannelId channel, BlockStore chain, ValidationSettings settings) {
        this.channel = channel;
        this.chain = chain;
        this.results = new GoResults(chain);
        this.settings = settings;
        this.height = results.height();
        this.hasOwnHashes = results.beginWithCommitHash();
    }

    /** Whether a block's signatures need not be checked ahead of its turn, because it will be taken on trust. */
    boolean isTrusted(long number, ChannelRules rules) {
        return reasonToTrust(number, rules).isPresent();
    }

    private Optional<String> reasonToTrust(long number, ChannelRules rules) {
        if (number == 0 || number >= height) {
            return Optional.empty();
        }
        if (!rules.config().application().capabilities().hasValidationOf20()) {
            return Optional.of("the application capabilities are older than V2_0");
        }
        return settings.trustValidationCodes() && !chain.isValidatedAnew(number)
                ? Optional.of(TO_TRUST + " is true")
                : Optional.empty();
    }

    /** Decides the next block of the chain, whether or not the Go peer had it. */
    Decision decide(BlockValidator validator, Block block, Supplier<ExaminedBlock> examined) {
        long number = block.getHeader().getNumber();
        Optional<ValidationResult> stored =
                number == 0 || number >= height ? Optional.empty() : results.of(block.getHeader());
        if (stored.isEmpty()) {
            return validator.validate(examined.get());
        }
        ValidationResult go = stored.get();
        Optional<String> reason = reasonToTrust(number, validator.rules());
        if (reason.isPresent()) {
            return trust(validator, block, go, reason.get());
        }
        Decision own;
        try {
            own = validator.validate(examined.get());
        } catch (DisputedException e) {
            if (!e.dispute().someReleaseRefuses() && !explains(e.dispute(), go)) {
                // The remedy is to name a release, whose codes then show the contradiction.
                throw e;
            }
            return trust(validator, block, go, Dispute.REASON_TO_TRUST).with(e.dispute());
        } catch (UndecidableException e) {
            return trust(validator, block, go, String.valueOf(e.getMessage()));
        }
        boolean anew = chain.isValidatedAnew(number);
        if (own.outcome().codes().equals(go.codes())) {
            if (!anew) {
                requireSameWrites(validator, own.outcome(), go);
            }
            return own;
        }
        Optional<Dispute> dispute = own.outcome().dispute().filter(found -> explains(found, go));
        if (dispute.isPresent()) {
            return trust(validator, block, go, Dispute.REASON_TO_TRUST).with(dispute.get());
        }
        Optional<String> contradiction = contradiction(own.outcome().codes(), go.codes());
        if (contradiction.isEmpty()) {
            // The state is the same either way, but the commit hash covers the codes.
            return trust(validator, block, go, "the Go peer found a transaction invalid for another reason");
        }
        if (!anew) {
            throw new UndecidableException(contradiction.get() + ". Please report this. To go on with the Go peer's"
                    + " codes, set " + TO_TRUST + " to true and restart the peer. To go on with this peer's codes,"
                    + " run 'grapevine ledger rebuild'");
        }
        LOG.warn(
                "Validation contradicts the replaced Go peer: channel={} block={} difference={}. Please report this."
                        + " The block gets {} codes, because {} is {}",
                channel,
                number,
                contradiction.get(),
                settings.trustValidationCodes() ? "the Go peer's" : "this peer's",
                TO_TRUST,
                settings.trustValidationCodes());
        return settings.trustValidationCodes() ? trust(validator, block, go, TO_TRUST + " is true") : own;
    }

    private Decision trust(BlockValidator validator, Block block, ValidationResult go, String reason) {
        Decision trusted = validator.apply(block, go.codes(), true);
        requireSameWrites(validator, trusted.outcome(), go);
        if (!reason.equals(loggedReason)) {
            loggedReason = reason;
            LOG.info(
                    "Using the Go peer's validation codes: channel={} block={} reason={}",
                    channel,
                    block.getHeader().getNumber(),
                    reason);
        }
        return trusted;
    }

    /** Whether some release finds the same transactions valid as the Go peer. */
    private static boolean explains(Dispute dispute, ValidationResult go) {
        return dispute.someReleaseGives(
                codes -> contradiction(codes, go.codes()).isEmpty());
    }

    /** Describes the first transaction that only one of the peers finds valid. */
    private static Optional<String> contradiction(ByteString own, ByteString go) {
        for (int index = 0; index < own.size(); index++) {
            TxValidationCode computed = code(own, index);
            TxValidationCode stored = code(go, index);
            if ((computed == TxValidationCode.VALID) != (stored == TxValidationCode.VALID)) {
                return Optional.of(
                        "transaction " + index + " is " + computed + ", but the replaced Go peer has stored " + stored);
            }
        }
        return Optional.empty();
    }

    private static TxValidationCode code(ByteString codes, int index) {
        return TxValidationCode.forNumber(Byte.toUnsignedInt(codes.byteAt(index)));
    }

    private void requireSameWrites(BlockValidator validator, ValidatedBlock own, ValidationResult go) {
        Optional<ByteString> computed = hasOwnHashes
                ? results.comparableHash(own, go, validator.commitHash(), settings.database())
                : Optional.empty();
        if (computed.isPresent() && !computed.get().equals(go.commitHash())) {
            throw new UndecidableException("its writes lead to the commit hash " + Hex.of(computed.get())
                    + ", but the replaced Go peer has stored " + Hex.of(go.commitHash()) + ". Either"
                    + " ledger.state.stateDatabase differs from the Go peer's, or the Go peer's block files are"
                    + " damaged. Otherwise, please report this and join the channel from a later snapshot");
        }
    }
}
