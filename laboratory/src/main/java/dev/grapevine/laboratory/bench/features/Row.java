package dev.grapevine.laboratory.bench.features;

import dev.grapevine.cli.console.CommandFailure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * An operation to time. The two kinds of peer take turns in rounds, and the second half of the rounds counts.
 *
 * @param applies whether a kind of peer has this operation
 * @param round prepares what it needs, and returns the cost of the operations alone
 */
record Row(String name, Kind kind, int rounds, Predicate<Stand> applies, Function<Stand, Cost> round) {
    private static final int ROUNDS_OF_CALLS = 4;

    enum Kind {
        /** These rows form the geometric mean. */
        OPERATION,
        START,
        COMMAND,
        LIBRARY
    }

    Row(String name, Kind kind, int rounds, Function<Stand, Cost> round) {
        this(name, kind, rounds, stand -> true, round);
    }

    /** Returns a row whose rounds repeat a call to the leader. The first round does not count, so the call may fill a ledger then. */
    static Row ofCalls(String name, Consumer<Stand> call) {
        return new Row(
                name,
                Kind.OPERATION,
                ROUNDS_OF_CALLS,
                stand -> Cost.ofMany(
                        List.of(stand.leader().handle()), stand.size().round(), () -> call.accept(stand)));
    }

    Row withoutGo() {
        return new Row(name, kind, rounds, stand -> !stand.isGo(), round);
    }

    /** Returns the costs in the order of the stands, without those to which the row does not apply. */
    List<Cost> measure(List<Stand> stands) {
        List<Stand> chosen = stands.stream().filter(applies).toList();
        List<Cost> costs = new ArrayList<>(Collections.nCopies(chosen.size(), Cost.NONE));
        for (int number = 0; number < rounds; number++) {
            for (int turn = 0; turn < chosen.size(); turn++) {
                int index = (number + turn) % chosen.size();
                Cost cost = run(chosen.get(index));
                if (number >= rounds / 2) {
                    costs.set(index, costs.get(index).plus(cost));
                }
            }
        }
        return costs;
    }

    private Cost run(Stand stand) {
        try {
            return round.apply(stand);
        } catch (RuntimeException e) {
            throw new CommandFailure(stand.isGo() ? "Go" : "Grapevine", e);
        }
    }

    /** Fails unless an answer is right. */
    static void expect(long expected, long answer) {
        if (expected != answer) {
            throw new CommandFailure("the answer is " + answer + " instead of " + expected);
        }
    }

    static void expect(boolean isRight, String failure) {
        if (!isRight) {
            throw new CommandFailure(failure);
        }
    }
}
