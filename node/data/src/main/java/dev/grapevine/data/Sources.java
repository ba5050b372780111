package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Knows which members of a scope have caught up, and whether an unreached member may have the data. Newcomers do not
 * complete each other while that is possible. A member that has caught up before waits only briefly, because after an outage of
 * the whole cluster no member has caught up, and a lost host would hold up all of them.
 *
 * <p>A member that finds only other newcomers has caught up when it has their entries, and none of them is waiting for
 * a member. Busy keys or a silent neighbour can prevent an exact comparison, and the member then catches up after ten
 * seconds without progress. It goes on waiting while it has live neighbours and none of them responds. A seed's closed
 * port ends the wait for that seed, but only if this member has met another member or is a seed itself.
 *
 * <p>The brief wait applies to a member that has caught up in an earlier run, which it stores when it closes or within
 * about ten seconds. It also applies in a scope of which the member has stored entries. A new member that restarts with
 * an empty store keeps waiting.
 */
public final class Sources {
    /** The time in which other members find a member that has just started. */
    public static final Duration SEARCH = Duration.ofSeconds(10);

    private final Scope scope;
    private final DataPorts ports;
    private final long begun;
    private final Set<PkiId> responded = new HashSet<>();
    private final Set<PkiId> complete = new HashSet<>();
    private final Set<PkiId> searching = new HashSet<>();
    private boolean hasStoredEntries;

    public Sources(Scope scope, DataPorts ports) {
        this.scope = scope;
        this.ports = ports;
        this.begun = ports.scheduler().nanoTime();
    }

    public void foundStoredEntries() {
        hasStoredEntries = true;
    }

    /** Notes what a member has said of itself, and returns whether it has newly caught up. */
    public boolean heard(PkiId member, boolean isComplete, boolean isSearching) {
        responded.add(member);
        if (isSearching) {
            searching.add(member);
        } else {
            searching.remove(member);
        }
        return isComplete && complete.add(member);
    }

    /** Forgets the members that have gone, because they may return with an empty disk. */
    public void prune() {
        Set<PkiId> live = Set.copyOf(ports.peers().in(scope));
        responded.retainAll(live);
        complete.retainAll(live);
        searching.retainAll(ports.peers().neighbours(scope));
    }

    public boolean isComplete(PkiId member) {
        return complete.contains(member);
    }

    /** Whether this member has found a member with the data, or may still find one. Other newcomers must wait for the outcome. */
    public boolean isSearching() {
        return !complete.isEmpty()
                || (mayWait()
                        && (ports.peers().missesMembers()
                                || !responded.containsAll(ports.peers().neighbours(scope))));
    }

    /** Whether neither this member nor a neighbour is searching any more. */
    public boolean areAbsent() {
        return !isSearching()
                && !(mayWait() && ports.peers().neighbours(scope).stream().anyMatch(searching::contains));
    }

    public boolean hasSearchTimePassed() {
        return ports.scheduler().nanoTime() - begun > SEARCH.toNanos();
    }

    private boolean mayWait() {
        return !hasSearchTimePassed() || (!hasStoredEntries && ports.peers().isNewcomer());
    }
}
