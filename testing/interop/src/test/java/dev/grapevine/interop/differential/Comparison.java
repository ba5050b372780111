package dev.grapevine.interop.differential;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.Hex;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the differences that no command has reported. A reported difference is accepted for as long as it lasts. */
final class Comparison {
    private List<Difference> accepted = List.of();

    /** Returns the reported differences that the last comparison has found. */
    List<Difference> accepted() {
        return accepted;
    }

    /** Accepts earlier differences once more, because the subject has returned to the files of that time. */
    void recall(List<Difference> earlier) {
        accepted = Stream.concat(accepted.stream(), earlier.stream()).toList();
    }

    List<Difference> unreported(Map<Fact, String> reference, Map<Fact, String> subject, Report report) {
        List<Difference> all = Stream.concat(reference.keySet().stream(), subject.keySet().stream())
                .distinct()
                .map(fact -> new Difference(fact, reference.getOrDefault(fact, ""), subject.getOrDefault(fact, "")))
                .filter(difference -> !difference.reference().equals(difference.subject()))
                .filter(difference -> !isOpenInFabric(difference, reference))
                .toList();
        List<Difference> unnamed = new ArrayList<>(all);
        unnamed.removeIf(report.names().or(this::wasAccepted));
        Predicate<Difference> isLostWrite =
                difference -> difference.isLoss() && difference.fact().kind() == Fact.Kind.WRITE;
        long lostSets = unnamed.stream()
                .filter(isLostWrite)
                .map(difference -> difference.fact().place() + difference.fact().collection())
                .distinct()
                .count();
        if (lostSets <= report.omittedSets()) {
            unnamed.removeIf(isLostWrite);
        }
        accepted = all;
        return unnamed;
    }

    private boolean wasAccepted(Difference now) {
        Fact fact = now.fact();
        // A value that was reported as unreadable leaves the range queries too when it expires.
        Fact read = fact.isPrivateValue() ? fact.as(Fact.Kind.READ) : fact;
        return accepted.stream()
                .anyMatch(earlier -> now.isLoss()
                        ? earlier.fact().equals(fact) || earlier.fact().equals(read)
                        : earlier.fact().equals(fact) && earlier.subject().equals(now.subject()));
    }

    /** Returns whether two Go peers of one organisation can differ in this way too. */
    private static boolean isOpenInFabric(Difference difference, Map<Fact, String> reference) {
        Fact fact = difference.fact();
        // Fabric does not reconcile the private data of invalid transactions, and need not pull it at the commit.
        if (fact.kind() == Fact.Kind.INVALID_WRITE) {
            return difference.subject().isEmpty();
        }
        if (!fact.isPrivateValue()) {
            return false;
        }
        String hash = reference.getOrDefault(fact.as(Fact.Kind.HASH), "");
        String stored = reference.get(fact.as(Fact.Kind.RANGE));
        if (stored == null || !View.UNAVAILABLE.equals(reference.get(fact.as(Fact.Kind.READ)))) {
            return false;
        }
        // The Go reference has missed a write set of this key, as no member of the collection. If that set has only
        // changed the policy, its reads fail although the value is right (incrementPvtdataVersionIfNeeded).
        if (Hex.of(Sha256.of(ByteString.copyFromUtf8(stored))).equals(hash)) {
            return difference.subject().equals(stored);
        }
        // Otherwise it keeps a stale value, which a peer that has joined later does not have.
        return difference.subject().isEmpty() && (fact.kind() == Fact.Kind.RANGE || hash.isEmpty());
    }
}
