package dev.grapevine.devnet.check;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Simulates committed transactions again, one after the other and off the clients' path, where the endorsers could not expose a difference. */
final class SecondSimulations {
    private static final Logger log = LoggerFactory.getLogger(SecondSimulations.class);
    private static final Pattern TIME_OF_DAY = Pattern.compile("\\d:\\d\\d:\\d\\d");

    /** Unix times that differ only in their last three digits of seconds begin with the same digits. */
    private static final int CLOSE_SECONDS = 1_000;

    /** A function whose times have stayed the same so often takes them from its input. */
    private static final int CLOCK_TESTS = 3;

    private record Function(String contract, String name) {}

    private final Recorder recorder;
    private final Executor queue;
    private final Multiset<Function> passedClockTests = ConcurrentHashMultiset.create();

    /** @param threads may be blocked */
    SecondSimulations(Recorder recorder, Executor threads) {
        this.recorder = recorder;
        this.queue = MoreExecutors.newSequentialExecutor(threads);
    }

    /** The queue holds only IDs, so a backlog retains no transcripts. */
    void add(String transactionId, List<RunningContract> contracts) {
        queue.execute(() -> {
            try {
                check(recorder.of(transactionId), contracts);
            } catch (IOException | EndorsementException e) {
                log.debug("Cannot simulate a transaction again: transaction={}", transactionId, e);
            }
        });
    }

    /** Completes when the transactions that have been added so far are checked. */
    CompletableFuture<Void> done() {
        return CompletableFuture.runAsync(() -> {}, queue);
    }

    void forget(String contract) {
        passedClockTests.elementSet().removeIf(function -> function.contract().equals(contract));
    }

    private void check(List<Simulation> all, List<RunningContract> contracts) throws IOException {
        List<Simulation> endorsed =
                all.stream().filter(each -> each.endorsed().isPresent()).toList();
        if (endorsed.isEmpty()) {
            return;
        }
        Simulation latest = endorsed.get(0);
        Instant time = latest.endorsed().orElseThrow();
        List<Transcript> calls = latest.repeatable();
        Function function = new Function(latest.proposal().chaincode(), latest.function());
        boolean testsClock = passedClockTests.count(function) < CLOCK_TESTS
                && calls.stream().anyMatch(call -> showsTime(call, time));
        if (testsClock) {
            // Endorsers that run within the same second agree on the time.
            Instant nextSecond = time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
            Outcomes.holdsWithin(Duration.ofSeconds(1), () -> Instant.now().isAfter(nextSecond));
        }
        if (testsClock || endorsed.size() == 1) {
            Optional<String> difference = firstDifference(calls, contracts);
            difference.ifPresent(cause -> latest.report(Finding.Kind.NOT_DETERMINISTIC, cause));
            if (testsClock && difference.isEmpty()) {
                passedClockTests.add(function);
            }
        }
    }

    /** Returns whether a call's output has a time of day, or a Unix time that is close to the given one. */
    static boolean showsTime(Transcript call, Instant time) {
        String unixTime = Long.toString(time.getEpochSecond() / CLOSE_SECONDS);
        return Stream.concat(
                        call.accesses().stream()
                                .filter(StateAccess::isWrite)
                                .flatMap(write -> Stream.of(write.key(), write.value())),
                        Stream.of(
                                call.result().getPayload(),
                                call.result().getChaincodeEvent().getPayload()))
                .map(output -> output.toString(StandardCharsets.ISO_8859_1))
                .anyMatch(text ->
                        text.contains(unixTime) || TIME_OF_DAY.matcher(text).find());
    }

    private static Optional<String> firstDifference(List<Transcript> calls, List<RunningContract> contracts)
            throws IOException {
        for (int i = 0; i < calls.size(); i++) {
            Transcript call = calls.get(i);
            Optional<ChaincodeStream> spare = spare(call, contracts);
            Optional<String> difference = spare.isEmpty()
                    ? Optional.empty()
                    : Outcomes.awaitUnlimited(Replay.run(call, /* isCallee= */ i > 0, spare.get()));
            if (difference.isPresent()) {
                return Optional.of(
                        (i > 0 ? "The called contract " + call.contract() : "The function")
                                + " ran twice with the same input and state, and " + difference.get()
                                + ". Look for a clock, a random number, the order of a map, or a variable that outlives the call.");
            }
        }
        return Optional.empty();
    }

    private static Optional<ChaincodeStream> spare(Transcript call, List<RunningContract> contracts)
            throws IOException {
        for (RunningContract contract : contracts) {
            if (contract.spec().name().equals(call.contract())) {
                return contract.spare(call.stream());
            }
        }
        return Optional.empty();
    }
}
