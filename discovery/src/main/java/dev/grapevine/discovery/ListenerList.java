package dev.grapevine.discovery;

import dev.grapevine.base.time.Scheduler;
import java.util.ArrayList;
import java.util.List;

/** Tells all listeners, in the order in which they were added. */
final class ListenerList implements MembershipListener {
    private final List<MembershipListener> listeners = new ArrayList<>();
    private final Scheduler scheduler;

    ListenerList(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    void add(MembershipListener listener) {
        listeners.add(listener);
    }

    void remove(MembershipListener listener) {
        listeners.remove(listener);
    }

    @Override
    public void joined(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.joined(member)));
    }

    @Override
    public void left(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.left(member)));
    }

    @Override
    public void failed(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.failed(member)));
    }

    @Override
    public void leftAfterAll(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.leftAfterAll(member)));
    }

    @Override
    public void linkBroke(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.linkBroke(member)));
    }

    @Override
    public void restarted(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.restarted(member)));
    }

    @Override
    public void updated(NetworkMember member) {
        List.copyOf(listeners).forEach(listener -> scheduler.attempt(() -> listener.updated(member)));
    }
}
