package dev.grapevine.migration.replay;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.BlockValidator;
import dev.grapevine.ledger.BlockValidator.Decision;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.DisputedException;
import dev.grapevine.ledger.ExaminedBlock;
import dev.grapevine.ledger.blockstore.GoResults;
import dev.grapevine.ledger.blockstore.ValidationResult;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.reason.Reason;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.Dispute;
import dev.grapevine.ledger.store.ValidatedBlock;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.shadow.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Validates a block, and compares the result with the Go peer's. Where the codes differ, the state follows the Go peer's codes, because
 * otherwise one difference would cause others in every later block.
 */
final class BlockComparison {
    private static final Logger LOG = LoggerFactory.getLogger(BlockComparison.class);
    private static final int MAX_REASONS_TO_TRUST = 20;

    /** The tally is written with each block, so it must stay small. */
    private static final int MAX_DISPUTES = 50;

    private final BlockValidator validator;
    private final GoResults results;
    private final StateDatabase database;
    private final Differences differences;
    private final Tally.Builder tally;

    /** A Go peer that computes no commit hashes still stores those that come with other peers' blocks. Its first result tells. */
    private @Nullable Boolean hasOwnHashes;

    BlockComparison(
            BlockValidator validator,
            GoResults results,
            StateDatabase database,
            Differences differences,
            Tally.Builder tally) {
        this.validator = validator;
        this.results = results;
        this.database = database;
        this.differences = differences;
        this.tally = tally;
    }

    /**
     * Decides the next block, and counts it.
     *
     * @throws UndecidableException if not even the Go peer's codes can be applied
     */
    Decision decide(ExaminedBlock examined) {
        Block block = examined.block();
        ValidationResult go = GoResults.in(block).orElseThrow();
        results.put(block.getHeader(), go);
        List<String> found = new ArrayList<>();
        BlockVerifier.checkSignatures(validator.rules().config(), block)
                .ifPresent(why -> found.add(
                        "Grapevine refuses the orderers' signatures, which the Go peer has accepted: " + why.detail()));
        Decision decision = decide(examined, go, found);
        compareHashes(decision.outcome(), go, found);
        if (!found.isEmpty()) {
            differences.add(block, found, tally.getDifferentBlocks());
            tally.setDifferentBlocks(tally.getDifferentBlocks() + 1);
            if (Long.bitCount(tally.getDifferentBlocks()) == 1) {
                LOG.warn(
                        "Validation differs from the Go peer's: channel={} block={} differentBlocks={} difference={}",
                        validator.rules().config().channel(),
                        examined.number(),
                        tally.getDifferentBlocks(),
                        found.get(0));
            }
        }
        for (byte code : go.codes()) {
            String name = code(code).name();
            tally.putCodes(name, tally.getCodesOrDefault(name, 0) + 1);
        }
        return decision;
    }

    private Decision decide(ExaminedBlock examined, ValidationResult go, List<String> found) {
        Block block = examined.block();
        ChannelConfig config = validator.rules().config();
        if (!config.application().capabilities().hasValidationOf20()) {
            return trust(block, go, "the application capabilities are older than V2_0");
        }
        Decision own;
        try {
            own = validator.validate(examined);
        } catch (DisputedException e) {
            list(e.dispute(), go);
            if (!e.dispute().someReleaseRefuses() && !explains(e.dispute(), block, go)) {
                found.add("No release of Fabric gives the block the Go peer's validation codes.");
            }
            return trust(block, go, Dispute.REASON_TO_TRUST).with(e.dispute());
        } catch (UndecidableException e) {
            if (TransactionHeader.isConfiguration(block)) {
                found.add("Grapevine refuses a configuration that the Go peer has applied: " + e.getMessage());
            }
            return trust(block, go, String.valueOf(e.getMessage()));
        }
        ValidatedBlock outcome = own.outcome();
        outcome.dispute().ifPresent(dispute -> list(dispute, go));
        if (outcome.codes().equals(go.codes())) {
            countCompared(block);
            return own;
        }
        Optional<Dispute> explanation = outcome.dispute().filter(dispute -> explains(dispute, block, go));
        if (explanation.isPresent()) {
            return trust(block, go, Dispute.REASON_TO_TRUST).with(explanation.get());
        }
        List<String> different = differentCodes(outcome, go);
        if (different.isEmpty()) {
            return trust(
                    block,
                    go,
                    "a transaction is invalid in two chaincodes, and a Go peer reports either code at random");
        }
        found.addAll(different);
        Decision followed = validator.apply(block, go.codes(), true);
        countCompared(block);
        return followed;
    }

    private static boolean explains(Dispute dispute, Block block, ValidationResult go) {
        return dispute.someReleaseGives(
                codes -> IntStream.range(0, codes.size()).noneMatch(index -> differs(codes, go, block, index)));
    }

    private static boolean differs(ByteString codes, ValidationResult go, Block block, int index) {
        TxValidationCode ours = code(codes.byteAt(index));
        TxValidationCode theirs = code(go.codes().byteAt(index));
        return ours != theirs && !isByChance(ours, theirs, block.getData().getData(index));
    }

    private void list(Dispute dispute, ValidationResult go) {
        tally.setDisputedBlocks(tally.getDisputedBlocks() + 1);
        for (Dispute.Difference difference : dispute.differences()) {
            if (tally.getDisputesCount() < MAX_DISPUTES) {
                OptionalInt index = difference.transaction();
                tally.addDisputes(difference.text()
                        + (index.isPresent()
                                ? ". The Go peer has stored " + code(go.codes().byteAt(index.getAsInt()))
                                : ""));
            }
        }
    }

    private static List<String> differentCodes(ValidatedBlock own, ValidationResult go) {
        List<String> different = new ArrayList<>();
        for (int index = 0; index < own.codes().size(); index++) {
            if (differs(own.codes(), go, own.block(), index)) {
                TxValidationCode ours = code(own.codes().byteAt(index));
                TxValidationCode theirs = code(go.codes().byteAt(index));
                Reason reason = own.reasons().get(index);
                different.add("Transaction " + own.number() + ":" + index + " ("
                        + ClientText.name(own.transactionIds().get(index)) + ") is " + theirs + " on the Go peer, and "
                        + ours + " on Grapevine." + (reason == null ? "" : " " + reason.text()));
            }
        }
        return different;
    }

    /** Go peers look at the chaincodes of a transaction in random order, which matters only if it has two. */
    private static boolean isByChance(TxValidationCode ours, TxValidationCode theirs, ByteString transaction) {
        return ClaimedVerdict.isByChance(ours.getNumber(), theirs.getNumber())
                && Optional.ofNullable(TransactionParser.parse(transaction).invocation())
                        .filter(invocation -> invocation.changes().namespaces().stream()
                                .anyMatch(other ->
                                        other.isWritten() && !other.name().equals(invocation.chaincode())))
                        .isPresent();
    }

    private static TxValidationCode code(byte number) {
        return TxValidationCode.forNumber(Byte.toUnsignedInt(number));
    }

    private void compareHashes(ValidatedBlock own, ValidationResult go, List<String> found) {
        if (hasOwnHashes == null) {
            hasOwnHashes = results.beginWithCommitHash();
        }
        Optional<ByteString> computed =
                hasOwnHashes ? results.comparableHash(own, go, validator.commitHash(), database) : Optional.empty();
        if (computed.isPresent()) {
            tally.setComparedHashes(tally.getComparedHashes() + 1);
            if (!computed.get().equals(go.commitHash())) {
                found.add("The commit hash is " + Hex.of(go.commitHash())
                        + " on the Go peer, but with the same validation codes Grapevine's writes lead to "
                        + Hex.of(computed.get()) + ".");
            }
        }
    }

    private void countCompared(Block block) {
        tally.setComparedBlocks(tally.getComparedBlocks() + 1)
                .setComparedTransactions(
                        tally.getComparedTransactions() + block.getData().getDataCount());
    }

    private Decision trust(Block block, ValidationResult go, String reason) {
        Decision trusted = validator.apply(block, go.codes(), true);
        long number = block.getHeader().getNumber();
        Tally.Trusted.Builder entry = entry(reason)
                .or(() -> tally.getTrustedCount() < MAX_REASONS_TO_TRUST ? Optional.empty() : entry("other reasons"))
                .orElseGet(() -> tally.addTrustedBuilder()
                        .setReason(tally.getTrustedCount() <= MAX_REASONS_TO_TRUST ? reason : "other reasons")
                        .setFirstBlock(number));
        entry.setBlocks(entry.getBlocks() + 1)
                .setTransactions(entry.getTransactions() + block.getData().getDataCount())
                .setLastBlock(number);
        return trusted;
    }

    private Optional<Tally.Trusted.Builder> entry(String reason) {
        return tally.getTrustedBuilderList().stream()
                .filter(entry -> entry.getReason().equals(reason))
                .findFirst();
    }
}
