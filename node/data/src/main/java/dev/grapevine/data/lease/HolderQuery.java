package dev.grapevine.data.lease;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.DataLease;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks the voters of a lease for its holder. The question carries a token smaller than any real one, so each voter refuses and names the
 * holder that has its vote.
 */
final class HolderQuery {
    private final Lease.Terms terms;
    private final Ballot ballot;
    private final Alarm alarm;
    private final Consumer<Verdict<Optional<Holder>>> done;

    /** @param done told who has it, or that too few voters have answered */
    HolderQuery(Lease.Terms terms, Ballot ballot, Alarm alarm, Consumer<Verdict<Optional<Holder>>> done) {
        this.terms = terms;
        this.ballot = ballot;
        this.alarm = alarm;
        this.done = done;
        alarm.set(Lease.PATIENCE, this::end);
    }

    void receive(DataLease answer, PkiId voter) {
        if (ballot.add(answer, voter) && ballot.haveAllResponded()) {
            end();
        }
    }

    private void end() {
        alarm.cancel();
        Map<String, DataLease> refusals = ballot.votes();
        int voters = terms.voters().size();
        done.accept(
                2 * refusals.size() > voters
                        ? Verdict.accepted(Holder.of(refusals.values(), voters))
                        : Verdict.rejected(
                                "lacking-voters",
                                "only " + refusals.size() + " of the " + voters + " voters responded"));
    }
}
