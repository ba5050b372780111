package dev.grapevine.ledger.store;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The results of a block on which Fabric's releases disagree.
 *
 * @param ids of the block's transactions
 * @param results of the releases that can read the channel's configuration
 */
public record Dispute(long block, List<ByteString> ids, SortedMap<FabricRules, Result> results) {
    /** Why a Go peer's stored codes decide such a block. The Go peer may have been upgraded since it validated the block. */
    public static final String REASON_TO_TRUST = "Fabric's releases disagree on the block";

    /** What the rules of a release make of a block. */
    public sealed interface Result {}

    /** The block is committed, with a byte of {@code codes} for each transaction. */
    public record Committed(ByteString codes, ByteString commitHash) implements Result {}

    /** The channel ends before the block. */
    public record Refused(String reason) implements Result {}

    /**
     * One difference.
     *
     * @param transaction its index; empty if the whole block is refused, or only its commit hash differs
     * @param results a validation code, a commit hash or a refusal for each release
     * @param text a sentence without its full stop
     */
    public record Difference(OptionalInt transaction, Map<FabricRules, String> results, String text) {}

    /** Whether the rules of some release give the block validation codes that pass a test. */
    public boolean someReleaseGives(Predicate<ByteString> codes) {
        return results.values().stream()
                .anyMatch(result -> result instanceof Committed committed && codes.test(committed.codes()));
    }

    /** Whether the rules of some release give the block no codes. */
    public boolean someReleaseRefuses() {
        return results.values().stream().anyMatch(Refused.class::isInstance);
    }

    /** Returns the disputed transactions in their order, or one difference for the whole block. */
    public List<Difference> differences() {
        String whole = "block " + Long.toUnsignedString(block);
        if (someReleaseRefuses()) {
            return List.of(difference(OptionalInt.empty(), whole + " is", any -> "accepted"));
        }
        List<Difference> transactions = IntStream.range(0, ids.size())
                .mapToObj(this::ofTransaction)
                .filter(difference ->
                        difference.results().values().stream().distinct().count() > 1)
                .toList();
        return transactions.isEmpty()
                ? List.of(difference(
                        OptionalInt.empty(), "the commit hash of " + whole + " is", own -> Hex.of(own.commitHash())))
                : transactions;
    }

    private Difference ofTransaction(int index) {
        return difference(
                OptionalInt.of(index),
                "transaction " + Long.toUnsignedString(block) + ":" + index + " (" + ClientText.name(ids.get(index))
                        + ") is",
                own -> String.valueOf(TxValidationCode.forNumber(
                        Byte.toUnsignedInt(own.codes().byteAt(index)))));
    }

    private Difference difference(OptionalInt transaction, String subject, Function<Committed, String> aspect) {
        Map<FabricRules, String> each = new LinkedHashMap<>();
        Map<String, List<String>> sides = new LinkedHashMap<>();
        results.forEach((rules, result) -> {
            String text = switch (result) {
                case Committed committed -> aspect.apply(committed);
                case Refused refused -> "refused (" + refused.reason() + ")";
            };
            each.put(rules, text);
            sides.computeIfAbsent(text, absent -> new ArrayList<>()).add(rules.toString());
        });
        return new Difference(
                transaction,
                each,
                sides.entrySet().stream()
                        .map(side -> side.getKey() + " under the rules of " + String.join(", ", side.getValue()))
                        .collect(Collectors.joining(", but ", subject + " ", "")));
    }

    /** Describes the first difference. */
    @Override
    public String toString() {
        return differences().getFirst().text();
    }
}
