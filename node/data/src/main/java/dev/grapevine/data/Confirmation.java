package dev.grapevine.data;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;

/** Asks other peers of a scope whether an entry is on their disks, until enough of them say so. */
final class Confirmation {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int QUESTIONS = 200;

    private final Scope scope;
    private final DataPorts ports;
    private final UnaryOperator<Entry> successor;
    private final int wanted;
    private final IntConsumer done;
    private final Alarm alarm;
    private final Set<PkiId> having = new HashSet<>();
    private final BooleanSupplier isSaved;
    private Entry entry;
    private int questions;
    private boolean isOver;

    /**
     * @param successor returns the entry that now contains a write, or else its argument
     * @param wanted how many peers have to have it, ourselves included
     * @param isSaved whether it is on our own disk
     * @param done told how many have it: enough, or after ten seconds fewer
     */
    Confirmation(
            Scope scope,
            DataPorts ports,
            Entry entry,
            UnaryOperator<Entry> successor,
            int wanted,
            BooleanSupplier isSaved,
            IntConsumer done) {
        this.scope = scope;
        this.ports = ports;
        this.entry = entry;
        this.successor = successor;
        this.wanted = wanted;
        this.done = done;
        this.alarm = new Alarm(ports.scheduler());
        this.isSaved = isSaved;
    }

    /** Asks the peers that have a link to this node, and further peers only if those are too few. */
    void ask() {
        if (isDecided()) {
            stop();
            return;
        }
        Set<PkiId> asked = new HashSet<>(wanted > 1 ? ports.peers().neighbours(scope) : List.of());
        List<PkiId> others = new ArrayList<>(ports.peers().in(scope));
        while (asked.size() < wanted - 1 && !others.isEmpty()) {
            asked.add(others.remove(others.size() - 1));
        }
        asked.removeAll(having);
        long earlier = entry.name();
        entry = successor.apply(entry);
        DataNames question = DataNames.newBuilder()
                .setScope(scope.name())
                .addNames(entry.name())
                .setAsking(true)
                .build();
        asked.forEach(peer ->
                ports.peers().send(Extension.newBuilder().setDataNames(question).build(), peer));
        if (entry.name() != earlier) {
            // The key is busy, so the entry may be replaced again before a peer could fetch it.
            Extension sent = Extension.newBuilder()
                    .setDataEntries(
                            MessagePacker.of(scope, List.of(entry), true).get(0))
                    .build();
            asked.forEach(peer -> ports.peers().send(sent, peer));
        }
        questions++;
        alarm.set(PAUSE, this::ask);
    }

    private boolean isDecided() {
        return (isSaved.getAsBoolean() && having.size() + 1 >= wanted) || questions > QUESTIONS;
    }

    /** A peer has named the entry. */
    void heard(PkiId peer, boolean isStored) {
        if (!isOver && isStored && having.add(peer)) {
            update();
        }
    }

    /** Ends the wait if enough peers have the entry by now. */
    void update() {
        if (!isOver && isDecided()) {
            alarm.set(Duration.ZERO, this::ask);
        }
    }

    /** Reports how many peers have the entry by now. */
    void stop() {
        alarm.cancel();
        isOver = true;
        done.accept(isSaved.getAsBoolean() ? having.size() + 1 : Math.min(having.size(), wanted - 1));
    }
}
