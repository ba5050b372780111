package dev.grapevine.devnet.check;

import com.google.common.collect.Sets;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.services.gateway.ResultDifference;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;

/**
 * Repeats a call in another process of the contract, and answers its requests from the transcript of the first call. No ledger takes part,
 * so later commits make no difference, and nothing is stored.
 */
final class Replay implements ChaincodeStream.Transaction {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    enum Ending {
        SAME,
        DIFFERENT,
        /** The contract has refused what it had accepted, with an error or by writing nothing. */
        FAILED,
        /** The calls cannot be compared. */
        UNKNOWN
    }

    /**
     * The result of a comparison.
     *
     * @param difference the first difference that would also keep two endorsers from agreeing
     * @param lostEvent the name of an event that a later one has replaced, if a probe has reported one
     */
    record Outcome(Ending ending, Optional<String> difference, ByteString lostEvent) {
        static final Outcome UNKNOWN = new Outcome(Ending.UNKNOWN, Optional.empty(), ByteString.EMPTY);

        static Outcome of(Ending ending, String difference) {
            return new Outcome(ending, Optional.of(difference), ByteString.EMPTY);
        }
    }

    private record Request(ChaincodeMessage.Type type, ByteString payload) {
        static Request of(ChaincodeMessage message) {
            return new Request(message.getType(), message.getPayload());
        }
    }

    private final Transcript first;
    private final boolean isCallee;
    private final ChaincodeStream stream;
    private final Map<Request, Queue<ChaincodeMessage>> responses = new HashMap<>();
    private final List<StateAccess> accesses = new ArrayList<>();
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
    private long bytes;

    /** Set when the transcript has no response to a request. The contract gets an error then, and its result says nothing. */
    private boolean diverged;

    private Optional<String> unexpectedRead = Optional.empty();

    private Replay(Transcript first, boolean isCallee, ChaincodeStream stream) {
        this.first = first;
        this.isCallee = isCallee;
        this.stream = stream;
        for (Transcript.Exchange exchange : first.exchanges()) {
            responses
                    .computeIfAbsent(Request.of(exchange.request()), request -> new ArrayDeque<>())
                    .add(exchange.response());
        }
    }

    /**
     * Repeats the call, and compares it with the first.
     *
     * @param isCallee whether another contract made the call, so that its result and event do not enter the endorsement
     */
    static CompletableFuture<Outcome> run(Transcript first, boolean isCallee, ChaincodeStream stream) {
        Replay replay = new Replay(first, isCallee, stream);
        ChaincodeMessage call = first.call();
        stream.begin(call.getChannelId(), call.getTxid(), replay);
        stream.send(call);
        return replay.outcome
                .orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(timeout -> {
                    stream.end("the second simulation has timed out");
                    return Outcome.UNKNOWN;
                })
                .whenComplete((found, failure) -> stream.finish(call.getChannelId(), call.getTxid()));
    }

    @Override
    public void receive(ChaincodeMessage message) {
        bytes += message.getSerializedSize();
        if (bytes > 2L * Simulation.RECORDED_BYTES) {
            stream.end("the second simulation has sent far more than the first");
        } else if (Transcript.isResult(message)) {
            outcome.complete(
                    diverged
                            ? unexpectedRead
                                    .map(read -> Outcome.of(Ending.DIFFERENT, read))
                                    .orElse(Outcome.UNKNOWN)
                            : compare(message));
        } else {
            ChaincodeMessage response = respond(message);
            accesses.addAll(new Transcript.Exchange(first.contract(), message, response).accesses());
            stream.send(response);
        }
    }

    @Override
    public void lost() {
        outcome.complete(Outcome.UNKNOWN);
    }

    /** The order of requests does not enter an endorsement, so each is looked up by its contents. */
    private ChaincodeMessage respond(ChaincodeMessage request) {
        Queue<ChaincodeMessage> recorded = responses.get(Request.of(request));
        if (recorded != null) {
            return recorded.size() > 1 ? recorded.remove() : recorded.element();
        }
        List<StateAccess> wanted = StateAccess.of(first.contract(), request, ByteString.EMPTY);
        boolean writes = wanted.stream().anyMatch(StateAccess::isWrite);
        if (!writes && !diverged) {
            diverged = true;
            // A query may have put any key into the first read set.
            unexpectedRead = wanted.stream()
                    .filter(read -> read.operation() == StateAccess.Operation.READ && !hasQuery(first.accesses()))
                    .filter(read -> !reads(first.accesses()).contains(read.subject()))
                    .findFirst()
                    .map(read -> "only the second read " + read.subject())
                    .or(() -> ChangedQueries.difference(first, request));
        }
        return ChaincodeMessage.newBuilder()
                .setType(writes ? ChaincodeMessage.Type.RESPONSE : ChaincodeMessage.Type.ERROR)
                .setChannelId(request.getChannelId())
                .setTxid(request.getTxid())
                .build();
    }

    private Outcome compare(ChaincodeMessage result) {
        Response before = Transcript.response(first.result());
        Response now = Transcript.response(result);
        if (Transcript.isSuccess(before) && !Transcript.isSuccess(now)) {
            return Outcome.of(
                    Ending.FAILED, "only the second failed (" + ClientText.value(now.getMessageBytes()) + ")");
        }
        List<StateAccess> earlier = first.accesses();
        Ending ifDifferent =
                writes(accesses).isEmpty() && !writes(earlier).isEmpty() ? Ending.FAILED : Ending.DIFFERENT;
        return differ("the writes", writes(earlier), writes(accesses))
                .or(() -> isCallee ? Optional.empty() : differ("the results", results(first.result()), results(result)))
                .or(() -> Sets.difference(reads(earlier), reads(accesses)).stream()
                        .filter(key -> !hasQuery(accesses))
                        .findFirst()
                        .map(key -> "only the first read " + key))
                .map(difference -> Outcome.of(ifDifferent, difference))
                .orElseGet(
                        () -> new Outcome(Ending.SAME, Optional.empty(), LostEvents.first(result.getChaincodeEvent())));
    }

    private static Optional<String> differ(String part, Map<String, ByteString> one, Map<String, ByteString> other) {
        return one.equals(other)
                ? Optional.empty()
                : Optional.of(part + " differ" + ResultDifference.firstDifference(one, other));
    }

    private static Map<String, ByteString> writes(List<StateAccess> all) {
        return all.stream()
                .filter(StateAccess::isWrite)
                .collect(Collectors.toMap(StateAccess::subject, StateAccess::value, (earlier, later) -> later));
    }

    private static Map<String, ByteString> results(ChaincodeMessage result) {
        return Map.of(
                "the return value", Transcript.response(result).getPayload(),
                "the event's name", result.getChaincodeEvent().getEventNameBytes(),
                "the event's payload", result.getChaincodeEvent().getPayload());
    }

    private static Set<String> reads(List<StateAccess> all) {
        return all.stream()
                .filter(access -> !access.isWrite() && !access.key().isEmpty())
                .map(access -> new StateAccess(
                                StateAccess.Operation.READ,
                                access.contract(),
                                access.collection(),
                                access.key(),
                                ByteString.EMPTY)
                        .subject())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static boolean hasQuery(List<StateAccess> all) {
        return all.stream().anyMatch(access -> access.operation() == StateAccess.Operation.RICH_QUERY);
    }
}
