package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.time.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;

/** Asks other peers of a scope whether they have an entry, until enough of them do. */
final class Confirmation {
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final int QUESTIONS = 200;

    private final Scope scope;
    private final DataPorts ports;
    private final long name;
    private final int wanted;
    private final IntConsumer done;
    private final Alarm alarm;
    private final Set<PkiId> having = new HashSet<>();
    private int questions;

    /**
     * @param wanted how many peers have to have it, ourselves included
     * @param done told how many have it: enough, or after ten seconds fewer
     */
    Confirmation(Scope scope, DataPorts ports, Entry entry, int wanted, IntConsumer done) {
        this.scope = scope;
        this.ports = ports;
        this.name = entry.name();
        this.wanted = wanted;
        this.done = done;
        this.alarm = new Alarm(ports.scheduler());
        having.add(ports.self().pkiId());
    }

    /** Asks the peers that have a link to this node, and further peers only if those are too few. */
    void ask() {
        if (isOver()) {
            done.accept(having.size());
            return;
        }
        Set<PkiId> asked = new HashSet<>(ports.peers().neighbours(scope));
        List<PkiId> others = new ArrayList<>(ports.peers().in(scope));
        while (asked.size() < wanted - 1 && !others.isEmpty()) {
            asked.add(others.remove(others.size() - 1));
        }
        asked.removeAll(having);
        DataNames question = DataNames.newBuilder()
                .setScope(scope.name())
                .addNames(name)
                .setAsking(true)
                .build();
        asked.forEach(peer ->
                ports.peers().send(Extension.newBuilder().setDataNames(question).build(), peer));
        questions++;
        alarm.set(PAUSE, this::ask);
    }

    boolean isOver() {
        return having.size() >= wanted || questions > QUESTIONS;
    }

    /** A peer has entries. */
    void heard(PkiId peer, DataNames names) {
        if (!isOver() && names.getNamesList().contains(name) && having.add(peer) && isOver()) {
            alarm.set(Duration.ZERO, this::ask);
        }
    }

    void stop() {
        alarm.cancel();
    }
}
