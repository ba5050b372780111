package dev.grapevine.node;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.discovery.NetworkMember;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies an application's predicate to members, one at a time and away from the event loop.
 *
 * @param <T> the type in which the application sees a member
 */
public final class MemberFilter<T> {
    private static final Logger log = LoggerFactory.getLogger(MemberFilter.class);

    private final Mailbox<Runnable> ordered;
    private final Scheduler loop;
    private final Function<NetworkMember, T> view;
    private final Predicate<T> predicate;

    public MemberFilter(Scheduler loop, Function<NetworkMember, T> view, Predicate<T> predicate) {
        this.ordered = new Mailbox<>(
                Runnable::run,
                Runnable::run,
                new ListenerBacklog.Bounded<>(task -> 0),
                loop,
                count -> log.warn("A predicate is too slow, so some members do not match"));
        this.loop = loop;
        this.view = view;
        this.predicate = predicate;
    }

    /** Finds the members that match. This method and {@code done} run on the event loop. */
    public void select(List<NetworkMember> members, Consumer<Set<NetworkMember>> done) {
        Map<NetworkMember, T> views = new LinkedHashMap<>();
        members.forEach(member -> views.put(member, view.apply(member)));
        boolean isQueued = ordered.offer(() -> {
            views.values().removeIf(member -> !matches(member));
            loop.execute(() -> done.accept(views.keySet()));
        });
        if (!isQueued) {
            done.accept(Set.of());
        }
    }

    private boolean matches(T member) {
        try {
            return predicate.test(member);
        } catch (Throwable e) {
            log.error("A predicate threw an exception, so the member does not match", e);
            return false;
        }
    }
}
