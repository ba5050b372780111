package dev.grapevine.services.gateway.ordering;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The routes of one {@link Submission}, in the order of preference, and the state of each. It is not thread-safe. */
final class RouteTable {
    /** A living orderer on which a call waits responds to a health check at least this often. */
    private static final Duration ALIVE = Duration.ofMillis(1250);

    enum State {
        UNCHECKED,
        CHECKING,
        UNREACHABLE,
        /** The check was inconclusive. */
        DOUBTFUL,
        READY,
        SENDING,
        BUSY,
        FAILED
    }

    static final class Entry {
        final Route route;
        State state = State.UNCHECKED;
        boolean hasBroken;

        private Entry(Route route) {
            this.route = route;
        }

        Optional<Sibling> sibling() {
            return route instanceof SiblingRoute relay ? Optional.of(relay.sibling()) : Optional.empty();
        }

        boolean isDirect() {
            return sibling().isEmpty();
        }
    }

    private final List<Entry> entries = new ArrayList<>();

    RouteTable(List<Route> routes) {
        routes.forEach(route -> entries.add(new Entry(route)));
    }

    void addNew(List<Route> routes) {
        for (Route route : routes) {
            if (entries.stream().noneMatch(known -> known.route.equals(route))) {
                entries.add(new Entry(route));
            }
        }
    }

    Entry preferred() {
        return entries.get(0);
    }

    List<Entry> in(State state) {
        return entries.stream().filter(entry -> entry.state == state).toList();
    }

    boolean has(State state) {
        return !in(state).isEmpty();
    }

    void move(State from, State to) {
        in(from).forEach(entry -> entry.state = to);
    }

    /** Whether an orderer that has had no copy yet can be asked without a dial. */
    boolean hasUntriedConnection() {
        return Stream.of(State.UNCHECKED, State.CHECKING, State.READY)
                .flatMap(state -> in(state).stream())
                .anyMatch(entry -> entry.isDirect() && entry.route.isConnected());
    }

    /** Returns the best route in a state that is worth a copy. */
    Optional<Entry> best(State state) {
        return in(state).stream()
                .filter(entry -> entry.isDirect() || needsRelay())
                .findFirst();
    }

    /** A sibling helps only with orderers that are silent here. It would send a needless copy to one that is merely slow. */
    boolean needsRelay() {
        return entries.stream().anyMatch(entry -> entry.isDirect() && !entry.route.wasHeardWithin(ALIVE))
                && in(State.SENDING).stream().noneMatch(entry -> entry.route.wasHeardWithin(ALIVE));
    }

    /** Whether a copy may be waiting at an orderer that only pauses. If a relaying sibling is silent itself, the fault lies elsewhere. */
    boolean mayAwaitOrderer() {
        return in(State.SENDING).stream()
                .anyMatch(entry -> !(entry.route instanceof SiblingRoute relay && relay.isSilent()));
    }
}
