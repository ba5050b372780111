package dev.grapevine.node.data;

import dev.grapevine.data.lease.Holder;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.data.lease.Lease.Terms;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Leases on things that only one member of a scope may do at a time. Two never have the same lease, as long as all name the same voters, no
 * voter lies or loses its disk, and clocks run equally fast within a few per cent. While more than half of the voters are out of reach
 * nobody gets one. Safe from any thread.
 */
public final class Leases {
    private static final Duration ANY_DURATION = Duration.ofSeconds(1);

    private final DataAccess access;
    private final List<String> voters;

    Leases(DataAccess access, List<String> voters) {
        this.access = access;
        this.voters = List.copyOf(voters);
    }

    /**
     * Tries to get a lease, for five seconds at most. Ask it whether it {@linkplain Lease#holds holds}: it does not if somebody else has it, or
     * too few voters answer.
     *
     * @param duration from a second to an hour, after which others can have it if this member dies; until then it is renewed
     */
    public CompletableFuture<Lease> take(String name, Duration duration) {
        return access.runtime()
                .begin((parts, done) -> parts.member()
                        .data()
                        .leases()
                        .take(new Terms(access.scope(), name, duration, voters), done::complete));
    }

    /** Finds out who has a lease; empty if nobody has. Fails if too few voters answer. */
    public CompletableFuture<Optional<Holder>> holder(String name) {
        Terms terms = new Terms(access.scope(), name, ANY_DURATION, voters);
        return access.runtime()
                .begin((parts, done) -> parts.member().data().leases().find(terms, found -> {
                    if (found.isAccepted()) {
                        done.complete(found.value());
                    } else {
                        done.completeExceptionally(
                                new IllegalStateException(found.rejection().detail()));
                    }
                }));
    }
}
