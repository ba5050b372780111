package dev.grapevine.data.lease;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.time.Alarm;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Asks the voters of a lease for its holder. The question carries a token smaller than any real one, so each voter refuses and names the
 * holder that has its vote.
 */
final class HolderQuery {
    private final Lease.Terms terms;
    private final Set<PkiId> asked;
    private final Alarm alarm;
    private final Consumer<Verdict<Optional<Holder>>> done;
    private final Map<PkiId, DataLease> refusals = new HashMap<>();

    /** @param done told who has it, or that too few voters have answered */
    HolderQuery(Lease.Terms terms, Set<PkiId> asked, Alarm alarm, Consumer<Verdict<Optional<Holder>>> done) {
        this.terms = terms;
        this.asked = asked;
        this.alarm = alarm;
        this.done = done;
        alarm.set(Lease.PATIENCE, this::end);
    }

    void receive(DataLease answer, PkiId voter) {
        if (asked.contains(voter)) {
            refusals.put(voter, answer);
        }
        if (refusals.size() == asked.size()) {
            end();
        }
    }

    private void end() {
        alarm.cancel();
        int voters = terms.voters().size();
        done.accept(
                2 * refusals.size() > voters
                        ? Verdict.accepted(Holder.of(refusals.values(), voters))
                        : Verdict.rejected(
                                "lacking-voters",
                                "only " + refusals.size() + " of the " + voters + " voters responded"));
    }
}
