package dev.grapevine.interop.differential;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.Hex;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The commands of a step have told the operator about these differences.
 *
 * @param names accepts the differences that they have named
 * @param omittedSets the number of private write sets that they have reported as left out without naming them
 */
record Report(Predicate<Difference> names, long omittedSets) {
    /** The report of a step that must not change anything. */
    static final Report NO_LOSS = new Report(difference -> false, 0);

    /** Returns whether a command's output or a log line names the private key of a fact by its collection and hash. */
    static boolean namesKey(String text, Fact fact) {
        String hash = Hex.of(Sha256.of(ByteString.copyFromUtf8(fact.key())));
        return fact.isPrivateValue()
                && Stream.of(text.split("[\n;]", -1))
                        .anyMatch(line -> line.contains("/" + fact.collection() + " ") && line.contains(hash));
    }

    /** Returns whether a command's output lists a write set as missing. */
    static boolean namesSet(String text, Height place, String collection) {
        return Pattern.compile("(?m)^ *" + place + "\t\\S+/" + collection + "\\b")
                .matcher(text)
                .find();
    }

    /** Returns this report with further things that the subject may lack. */
    Report orLacking(Predicate<Difference> lacking) {
        return new Report(names.or(lacking.and(Difference::isLoss)), omittedSets);
    }

    /** Returns this report for a subject that no longer has the blocks before {@code first}. */
    Report orLackingBlocks(long first) {
        Set<Fact.Kind> delivered = Set.of(Fact.Kind.BLOCK, Fact.Kind.WRITE);
        return orLacking(difference -> delivered.contains(difference.fact().kind())
                && difference.fact().place().block() < first);
    }

    /** Returns this report for a subject that has begun with a snapshot before block {@code first}. */
    Report orLackingHistory(long first) {
        return orLackingBlocks(first)
                .orLacking(difference -> difference.fact().kind() == Fact.Kind.HISTORY
                        && difference.fact().place().block() < first);
    }
}
