package dev.grapevine.power;

import java.util.ArrayList;
import java.util.List;

/**
 * Something that an operator or the network does with a peer. After a power cut, the steps that were not reported as done are repeated, and
 * the others are not. The peer must then have the same state as one that had no cut.
 *
 * @param preparation runs before the first cut
 * @param beginsRunning whether the peer starts before the first cut, which saves time where the start is like any other
 * @param end waits for what the peer does of its own accord, so it runs after every cut
 */
record Procedure(String name, Action preparation, boolean beginsRunning, List<Step> steps, Action end) {
    interface Action {
        void on(Host host) throws Exception;
    }

    /** A step is reported as done when its action returns. */
    record Step(String name, Action action) {}

    static Procedure of(String name, Action preparation) {
        return new Procedure(name, preparation, false, List.of(), Host::settle);
    }

    Procedure then(String step, Action action) {
        return then(List.of(new Step(step, action)));
    }

    Procedure then(List<Step> further) {
        List<Step> all = new ArrayList<>(steps);
        all.addAll(further);
        return new Procedure(name, preparation, beginsRunning, List.copyOf(all), end);
    }

    Procedure endingWith(Action last) {
        return new Procedure(name, preparation, beginsRunning, steps, last);
    }

    Procedure running() {
        return new Procedure(name, preparation, true, steps, end);
    }

    List<Step> after(Cut cut) {
        return steps.subList(cut.reported(), steps.size());
    }
}
