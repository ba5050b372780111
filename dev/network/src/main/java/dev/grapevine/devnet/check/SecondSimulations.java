package dev.grapevine.devnet.check;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.devnet.build.Probes;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.contract.Spare;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.ledger.simulator.EndorsementException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Simulates committed transactions again, one after the other and off the clients' path. A correct contract usually needs only its probe.
 * If the probe disagrees, a plain spare shows whether the probe's clock was the reason.
 *
 * <p>There is no second simulation for a Node.js contract whose sources have changed since it was loaded. A second
 * simulation has only the first one's responses, so it gives up without a report if it calls another contract with
 * other arguments, reads another key's history, or makes a different rich query. It does report a query that differs
 * only in its numbers and contains a time. A lost event is found only by a second simulation that has no other
 * difference, and never in Go.
 *
 * <p>A contract that reads the clock only to decide whether it fails or writes is usually not reported, because it
 * behaves like a correct contract that tests the transaction's timestamp.
 */
final class SecondSimulations {
    private static final Logger log = LoggerFactory.getLogger(SecondSimulations.class);
    private static final Pattern TIME = Pattern.compile("\\d:\\d\\d:\\d\\d|(?<!\\d)[1-4]\\d{9}(000)?(?!\\d)");

    /** A function whose times have stayed the same so often takes them from its input. */
    private static final int CLOCK_TESTS = 3;

    private record Function(String contract, String name, Spare kind) {}

    private final Recorder recorder;
    private final Executor queue;
    private final Multiset<Function> passedClockTests = ConcurrentHashMultiset.create();

    /** The endorsers' processes that have a spare. They are preferred, so that the others need none. Only the queue uses this. */
    private final Set<ChaincodeStream> withSpare = Collections.newSetFromMap(new WeakHashMap<>());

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
        List<Simulation> endorsed = new ArrayList<>();
        for (Simulation simulation : all) {
            if (!simulation.markCommitted()) {
                return;
            } else if (simulation.endorsed().isPresent()) {
                boolean preferred =
                        simulation.repeatable().stream().anyMatch(call -> withSpare.contains(call.stream()));
                endorsed.add(preferred ? 0 : endorsed.size(), simulation);
            }
        }
        for (Simulation simulation : endorsed) {
            if (repeat(simulation, endorsed.size(), contracts)) {
                return;
            }
        }
    }

    /** Returns false if no spare can repeat this endorser's simulation. */
    private boolean repeat(Simulation simulation, int endorsers, List<RunningContract> contracts) throws IOException {
        List<Transcript> calls = simulation.repeatable();
        List<Repetition.Call> inProbes = assign(calls, contracts, Spare.PROBE);
        Repetition probed = repeatLater(simulation, inProbes, Spare.PROBE);
        if (!probed.outcome().lostEvent().isEmpty()) {
            simulation.report(
                    Finding.Kind.LOST_EVENT,
                    "The function set the event "
                            + ClientText.quoted(probed.outcome().lostEvent())
                            + " and then another, which replaced it. A transaction has only one event, so put everything into one payload.");
        }
        if (probed.is(Replay.Ending.SAME) && inProbes.size() == calls.size()) {
            return true;
        }
        List<Repetition.Call> inSpares = assign(calls, contracts, Spare.PLAIN);
        if (inSpares.isEmpty()) {
            return false;
        }
        Repetition plain = repeatLater(simulation, inSpares, Spare.PLAIN);
        // A correct contract may refuse a timestamp that is far from its clock. It then refuses the probe's rehearsal,
        // and the plain spare's calls from some moment on.
        boolean refusalCounts = endorsers == 1 || (probed.rehearsalPassed() && plain.rehearsalPassed());
        if (plain.is(Replay.Ending.DIFFERENT) || (plain.is(Replay.Ending.FAILED) && refusalCounts)) {
            simulation.report(
                    Finding.Kind.NOT_DETERMINISTIC,
                    plain.describe("")
                            + " Look for a clock, a random number, the order of a map, or a variable that outlives the call.");
        } else if (probed.is(Replay.Ending.DIFFERENT)) {
            simulation.report(
                    Finding.Kind.NOT_DETERMINISTIC,
                    probed.describe(", the second time with the clock set back by " + Probes.CLOCK_LAG.toDays()
                                    + " days")
                            + " Look for a use of the machine's clock, and take the time from the transaction's timestamp.");
        }
        return true;
    }

    /** A probe waits for the next second too, because some of its clocks are not set back, such as those of Go's libraries. */
    private Repetition repeatLater(Simulation simulation, List<Repetition.Call> calls, Spare kind) throws IOException {
        Function function = new Function(simulation.proposal().chaincode(), simulation.function(), kind);
        boolean testsClock = passedClockTests.count(function) < CLOCK_TESTS
                && calls.stream().anyMatch(call -> showsTime(call.transcript()));
        if (testsClock) {
            // Endorsers that run within the same second agree on the time.
            Instant nextSecond = simulation
                    .endorsed()
                    .orElseThrow()
                    .truncatedTo(ChronoUnit.SECONDS)
                    .plusSeconds(1);
            Outcomes.holdsWithin(Duration.ofSeconds(1), () -> Instant.now().isAfter(nextSecond));
        }
        Repetition repetition = Repetition.of(calls);
        if (testsClock && !repetition.is(Replay.Ending.DIFFERENT)) {
            passedClockTests.add(function);
        }
        return repetition;
    }

    /** Returns whether a call's requests or results have a time of day or a Unix time. */
    static boolean showsTime(Transcript call) {
        return Stream.concat(
                        call.exchanges().stream()
                                .map(exchange -> exchange.request().getPayload()),
                        Stream.of(
                                call.result().getPayload(),
                                call.result().getChaincodeEvent().getPayload()))
                .anyMatch(output -> TIME.matcher(output.toString(StandardCharsets.ISO_8859_1))
                        .find());
    }

    /** Gives each call its spare, and leaves out the calls that have none. */
    private List<Repetition.Call> assign(List<Transcript> calls, List<RunningContract> contracts, Spare kind)
            throws InterruptedIOException {
        List<Repetition.Call> assigned = new ArrayList<>();
        for (int i = 0; i < calls.size(); i++) {
            Transcript call = calls.get(i);
            Optional<ChaincodeStream> spare = spare(call, contracts, kind);
            if (spare.isPresent()) {
                withSpare.add(call.stream());
                assigned.add(new Repetition.Call(call, /* isCallee= */ i > 0, spare.get()));
            }
        }
        return assigned;
    }

    private static Optional<ChaincodeStream> spare(Transcript call, List<RunningContract> contracts, Spare kind)
            throws InterruptedIOException {
        try {
            for (RunningContract contract : contracts) {
                if (contract.spec().name().equals(call.contract())) {
                    return contract.spare(call.stream(), kind);
                }
            }
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            log.debug("Cannot start a spare process: contract={} kind={}", call.contract(), kind, e);
        }
        return Optional.empty();
    }
}
