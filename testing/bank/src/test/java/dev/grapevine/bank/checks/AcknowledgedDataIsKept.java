package dev.grapevine.bank.checks;

import java.util.Map;
import java.util.stream.Stream;

/** Private data whose push another peer has acknowledged survives the loss of its endorser, and keeps its value. */
public final class AcknowledgedDataIsKept implements Check {
    /** A private value that is written once. Its endorsement needed the acknowledgement of a second peer, and its transaction is valid. */
    public record Deposit(String key, String value, long block) {}

    /** The deposits that a peer has returned, by their keys. */
    public record Held(PeerId peer, Map<String, String> values) {}

    /** A deposit that a peer could not get from anywhere while its endorser was down. */
    public record Lost(PeerId peer, Deposit deposit) {}

    @Override
    public Stream<String> violations(Journal journal, Chain chain) {
        var deposits = journal.all(Deposit.class);
        return Stream.concat(
                journal.all(Lost.class).stream().map(lost -> "acknowledged private data is lost: " + lost),
                journal.all(Held.class).stream()
                        .flatMap(held -> deposits.stream()
                                .filter(deposit -> !deposit.value()
                                        .equals(held.values().getOrDefault(deposit.key(), deposit.value())))
                                .map(deposit -> held.peer() + " has returned another value for " + deposit)));
    }
}
