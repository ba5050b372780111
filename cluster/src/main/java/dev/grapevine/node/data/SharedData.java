package dev.grapevine.node.data;

import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.data.SetRule;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.Subscriptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The data that the members of a scope share, without a ledger: every member may write, and all have all of it within moments, also after
 * they were cut off. Of two that write at once one wins, the same one everywhere. Whatever must not depend on that belongs on a ledger.
 *
 * <p>Reading is local and immediate. A write is done when this peer has taken it, and on its way to the others; it fails with the reason if a
 * limit of the scope forbids it. All methods may be called from any thread.
 */
public final class SharedData {
    private final DataAccess access;

    /** @throws IllegalArgumentException if this peer does not belong to the scope */
    public SharedData(NodeRuntime<?> runtime, Subscriptions<?> subscriptions, Scope scope) {
        this.access = new DataAccess(scope, runtime, subscriptions);
        access.store();
    }

    /** A map that every member may change. */
    public SharedMap map(String name) {
        return new SharedMap(access, Reading.MAP.collection(name));
    }

    /** A value of each peer, which nobody else can change. */
    public OwnValues own(String name) {
        return new OwnValues(access, Reading.OWN.collection(name));
    }

    /** A set that every member may change. All members must read it by the same rule. */
    public SharedSet set(String name, SetRule rule) {
        return new SharedSet(access, Reading.SET.collection(name), rule);
    }

    /** A number to which everybody may add. */
    public SharedCounter counter(String name) {
        return new SharedCounter(access, Reading.COUNTER.collection(name));
    }

    /** Events that every member may publish. */
    public SharedEvents events(String name) {
        return new SharedEvents(access, Reading.EVENT.collection(name));
    }

    /** Done once this member has caught up with the other members after its start, or has found no member for ten seconds. */
    public CompletableFuture<Void> complete() {
        return access.runtime()
                .begin((parts, done) -> access.entries().whenComplete(access.scope(), () -> done.complete(null)));
    }

    /**
     * Leases: what only one member may do at a time.
     *
     * @param voters the names of three or five members of the scope in their certificates, the same at every member. A name of another
     *     organisation begins with its MSP ID and a slash. More than half of them must be there
     */
    public Leases leases(List<String> voters) {
        return new Leases(access, voters);
    }

    /**
     * Whether this member, among the living ones, is responsible for a name. The answer takes no message; so for some seconds after a
     * member comes or goes, two members may be responsible, or none. Where that does harm, take a lease.
     */
    public CompletableFuture<Boolean> isResponsible(String something) {
        return access.runtime().ask(parts -> parts.member().data().isResponsible(access.scope(), something));
    }
}
