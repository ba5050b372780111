package dev.grapevine.node.data;

import dev.grapevine.data.lease.Holder;
import dev.grapevine.data.lease.Lease;
import dev.grapevine.data.lease.Lease.Terms;
import dev.grapevine.node.Callbacks;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.api.PublicApi;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Grants leases for work that only one member of a scope may do at a time. All methods are thread-safe.
 *
 * <p>Two members never hold the same lease, provided that all members name the same voters, no voter lies, voters
 * are replaced one at a time, and clock rates differ by at most a few per cent.
 * Taking a lease needs a majority of the voters.
 */
@PublicApi
public final class Leases {
    private static final Duration ANY_DURATION = Duration.ofSeconds(1);

    private final DataAccess access;
    private final List<String> voters;

    Leases(DataAccess access, List<String> voters) {
        this.access = access;
        this.voters = List.copyOf(voters);
    }

    /**
     * Tries for up to five seconds to take a lease. {@link Lease#holds} is false afterwards if another member holds the
     * lease, too few voters have agreed, or this member does not match its group's condition. {@link Lease#reason} says
     * which. If the future is cancelled or times out, a lease that is granted afterwards is released.
     *
     * @param duration the time after this member's death at which the lease expires, from a second to an hour
     */
    public CompletableFuture<Lease> take(String name, Duration duration) {
        CompletableFuture<Lease> taken = access.runtime()
                .begin((parts, done) -> parts.member()
                        .data()
                        .leases()
                        .take(
                                new Terms(access.scope(), name, duration, voters),
                                lease -> done.complete(lease.notifyingOn(Callbacks.THREADS::execute))));
        return Callbacks.handOver(taken, Lease::close);
    }

    /** Returns the current holder of a lease, if it has one. The future fails if too few voters respond. */
    public CompletableFuture<Optional<Holder>> holder(String name) {
        Terms terms = new Terms(access.scope(), name, ANY_DURATION, voters);
        return access.runtime()
                .begin((parts, done) -> parts.member().data().leases().find(terms, found -> {
                    if (found.isAccepted()) {
                        done.complete(found.value());
                    } else {
                        done.completeExceptionally(
                                new OperationRefusedException(found.rejection().detail()));
                    }
                }));
    }
}
