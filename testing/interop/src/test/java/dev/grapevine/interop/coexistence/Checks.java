package dev.grapevine.interop.coexistence;

import dev.grapevine.ledger.ClaimedVerdict;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.protos.common.Block;

/** Judges observations. Each method throws a {@link Violation} if they break the guarantee. */
final class Checks {
    private Checks() {}

    static void committed(long ordered, Map<Seat, Long> heights) {
        Map<Seat, Long> behind = new TreeMap<>(heights);
        behind.values().removeIf(height -> height >= ordered);
        if (!behind.isEmpty()) {
            throw new Violation(
                    Outcome.Ending.NOT_COMMITTED, "the orderers are at height " + ordered + ", but " + behind);
        }
    }

    /** Applies to Go peers that have no route to the orderers, ask for no blocks, and are not to be pushed any. */
    static void lackNewestBlock(long ordered, Map<Seat, Long> heights) {
        if (heights.values().stream().anyMatch(height -> height >= ordered)) {
            throw new Violation(
                    Outcome.Ending.PUSHED_UNASKED,
                    "the orderers are at height " + ordered + ", and without a route " + new TreeMap<>(heights));
        }
    }

    static void alive(Map<String, Long> processIds) {
        processIds.forEach((name, id) -> {
            if (ProcessHandle.of(id).isEmpty()) {
                throw new Violation(Outcome.Ending.PROCESS_DIED, name + " has exited");
            }
        });
    }

    /** Applies to an organisation with elections, while the member cannot commit. As a static leader, the member may lead beside a Go peer. */
    static void ledByGoPeer(Set<Seat> leaders) {
        if (!leaders.contains(Seat.PEER0) && !leaders.contains(Seat.PEER1)) {
            throw new Violation(Outcome.Ending.LEADS_WITHOUT_COMMITTING, "the leaders are " + leaders);
        }
    }

    /**
     * Checks that a chain is a prefix of the witness's.
     *
     * @param validated whether to compare the validation codes and commit hashes too
     */
    static void agree(Seat seat, List<Block> chain, List<Block> witness, boolean validated) {
        for (int number = 0; number < chain.size(); number++) {
            if (number >= witness.size() || !same(chain.get(number), witness.get(number), validated && number > 0)) {
                throw new Violation(Outcome.Ending.LEDGERS_DIFFER, seat + " has another block " + number);
            }
        }
    }

    private static boolean same(Block one, Block other, boolean validated) {
        return one.getHeader().equals(other.getHeader())
                && one.getData().equals(other.getData())
                && (!validated || ClaimedVerdict.of(one).equals(ClaimedVerdict.of(other)));
    }

    static void holdsValues(Seat seat, Map<String, String> written, UnaryOperator<String> read) {
        written.forEach((key, value) -> {
            String found = read.apply(key);
            if (!found.equals(value)) {
                throw new Violation(
                        Outcome.Ending.PRIVATE_VALUE_MISSING, seat + " reads " + key + " as '" + found + "'");
            }
        });
    }
}
