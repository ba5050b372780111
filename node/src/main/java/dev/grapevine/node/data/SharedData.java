package dev.grapevine.node.data;

import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SetRule;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscriptions;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.proto.api.PublicApi;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The shared data (CRDTs) of a scope. Every member may write it and holds all of it, and members converge after a
 * partition. Concurrent writes resolve to the same value everywhere. Use a ledger if no write may lose.
 *
 * <p>Reads are local and immediate. A write completes when it is on this member's disk. It fails if the disk does, if it exceeds a limit
 * of the scope, or if this member does not match its group's condition. All methods are thread-safe.
 */
@PublicApi
public final class SharedData {
    private final DataAccess access;

    /** @throws IllegalArgumentException if this peer does not belong to the scope */
    @Internal
    public SharedData(NodeRuntime<?> runtime, Subscriptions<?> subscriptions, Scope scope) {
        this.access = new DataAccess(scope, runtime, subscriptions);
        access.store();
    }

    /** A map that every member may change. */
    public SharedMap map(String name) {
        return new SharedMap(access, Reading.MAP.collection(name));
    }

    /** Returns the per-member values of this name. Each member can change only its own value. */
    public OwnValues own(String name) {
        return new OwnValues(access, Reading.OWN.collection(name));
    }

    /** A set that every member may change. All members must read it by the same rule. */
    public SharedSet set(String name, SetRule rule) {
        return new SharedSet(access, Reading.SET.collection(name), rule);
    }

    /** A counter to which every member may add. */
    public SharedCounter counter(String name) {
        return new SharedCounter(access, Reading.COUNTER.collection(name));
    }

    /** Events that every member may publish. */
    public SharedEvents events(String name) {
        return new SharedEvents(access, Reading.EVENT.collection(name));
    }

    /**
     * Returns a future that completes when this member has the data of a member that had caught up, or knows that no such
     * member is running. A new member waits while a seed or a failed member does not respond, and while it has reached none
     * of its seeds. A member that has run before waits ten seconds for those.
     */
    public CompletableFuture<Void> complete() {
        return access.runtime()
                .begin((parts, done) -> access.entries()
                        .whenComplete(access.scope(), () -> access.finish(done, () -> done.complete(null))));
    }

    /**
     * Returns the leases that a list of voters grants. A majority of the voters must be reachable.
     *
     * @param voters the common names of three or five members of the scope. All members must use the same list. A name
     *     in another organisation begins with its MSP ID and a slash
     */
    public Leases leases(List<String> voters) {
        return new Leases(access, voters);
    }

    /**
     * Returns whether this member is the live member that is responsible for a name. It sends no message, so two
     * members or none may be responsible for a few seconds after the membership changes. Take a lease if that does
     * harm.
     */
    public CompletableFuture<Boolean> isResponsible(String something) {
        return access.runtime().ask(parts -> parts.member().data().isResponsible(access.scope(), something));
    }
}
