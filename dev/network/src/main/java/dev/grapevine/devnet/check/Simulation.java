package dev.grapevine.devnet.check;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.reason.ClientText;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/** Records one peer's simulation of a proposal, with the contracts that it calls in the same channel. It is thread-safe. */
final class Simulation {
    /** The recording stops after so many bytes. */
    static final int RECORDED_BYTES = 4 << 20;

    private static final int MESSAGE_OVERHEAD = 300;
    private static final int OVERHEAD = 4 << 10;

    private final class Call {
        final String contract;
        final ChaincodeStream stream;
        final Queue<ChaincodeMessage> unanswered = new ArrayDeque<>();
        final List<Transcript.Exchange> own = new ArrayList<>();

        @Nullable
        ChaincodeMessage first;

        @Nullable
        ChaincodeMessage result;

        Call(String contract, ChaincodeStream stream) {
            this.contract = contract;
            this.stream = stream;
        }

        void answer(ChaincodeMessage response) {
            ChaincodeMessage request = unanswered.poll();
            if (request != null && hasRoom(response)) {
                Transcript.Exchange exchange = new Transcript.Exchange(contract, request, response);
                own.add(exchange);
                exchanges.add(exchange);
            }
        }
    }

    private final UnpackedProposal proposal;
    private final Consumer<Finding> findings;
    private final List<Call> calls = new ArrayList<>();
    private final List<Transcript.Exchange> exchanges = new ArrayList<>();
    private long bytes;
    private boolean hasLateRequest;
    private boolean committed;
    private @Nullable Instant endorsed;
    private @Nullable ChaincodeMessage lastRefusal;

    Simulation(UnpackedProposal proposal, Consumer<Finding> findings) {
        this.proposal = proposal;
        this.findings = findings;
    }

    UnpackedProposal proposal() {
        return proposal;
    }

    synchronized void calling(String contract, ChaincodeStream stream) {
        calls.add(new Call(contract, stream));
    }

    synchronized boolean uses(ChaincodeStream stream) {
        return latestCall(stream).isPresent();
    }

    private Optional<Call> latestCall(ChaincodeStream stream) {
        return Lists.reverse(calls).stream()
                .filter(call -> call.stream.equals(stream))
                .findFirst();
    }

    synchronized void sending(ChaincodeStream stream, ChaincodeMessage message) {
        Call call = latestCall(stream).orElseThrow();
        if (call.first == null) {
            call.first = message;
        } else {
            call.answer(message);
        }
        if (message.getType() == ChaincodeMessage.Type.ERROR && call.result == null) {
            lastRefusal = message;
        }
    }

    synchronized void received(ChaincodeStream stream, ChaincodeMessage message) {
        Call call = latestCall(stream).orElseThrow();
        if (call.result != null) {
            checkLate(call, call.result, message);
        } else if (Transcript.isResult(message)) {
            call.result = message;
            bytes += message.getSerializedSize();
            checkUnanswered(call, message);
        } else if (hasRoom(message)) {
            call.unanswered.add(message);
        }
    }

    private boolean hasRoom(ChaincodeMessage message) {
        bytes += MESSAGE_OVERHEAD + message.getSerializedSize();
        return bytes <= RECORDED_BYTES;
    }

    /** A Go peer handles a write and the result on different goroutines, so such a write may or may not count there. */
    private void checkUnanswered(Call call, ChaincodeMessage result) {
        // The queue is not reliable once requests are left out.
        if (bytes <= RECORDED_BYTES) {
            call.unanswered.stream()
                    .flatMap(request -> StateAccess.of(call.contract, request, ByteString.EMPTY).stream())
                    .filter(StateAccess::isWrite)
                    .findFirst()
                    .ifPresent(write -> reportLate(
                            result,
                            "The function returned without waiting for its write of " + name(write)
                                    + ", so this write and later ones can be lost."));
        }
    }

    private void checkLate(Call call, ChaincodeMessage result, ChaincodeMessage request) {
        // The end of a transaction closes its iterators anyway.
        if (request.getType() == ChaincodeMessage.Type.QUERY_STATE_CLOSE || Transcript.isResult(request)) {
            return;
        }
        String subject = StateAccess.of(call.contract, request, ByteString.EMPTY).stream()
                .filter(access -> !access.key().isEmpty())
                .findFirst()
                .map(access -> (access.isWrite() ? "The write of " : "The read of ") + name(access))
                .orElse("A request of type " + request.getType());
        reportLate(result, subject + " arrived after the function had returned, and is lost.");
    }

    /** A function that fails may leave work behind, as {@code Promise.all} does, and its writes do not count anyway. */
    private void reportLate(ChaincodeMessage result, String cause) {
        if (!hasLateRequest && Transcript.isSuccess(Transcript.response(result))) {
            hasLateRequest = true;
            report(
                    Finding.Kind.LATE_REQUEST,
                    cause + " Look for a missing await, or a thread that outlives the function.");
        }
    }

    /** Checks the order of the reads and writes, when the peer has its response. */
    synchronized void end(Purpose purpose, boolean succeeded) {
        List<StateAccess> accesses =
                exchanges.stream().flatMap(each -> each.accesses().stream()).toList();
        AccessRules.staleRead(accesses)
                .ifPresent(
                        read -> report(
                                Finding.Kind.READ_AFTER_WRITE,
                                "The transaction read " + name(read)
                                        + " after writing it, and got the old value. A transaction does not see its own writes."));
        if (succeeded && purpose == Purpose.EVALUATION) {
            AccessRules.firstWrite(accesses.stream())
                    .ifPresent(write -> report(
                            Finding.Kind.WRITE_IN_QUERY,
                            "The query wrote " + name(write)
                                    + ", which has no effect. Submit the call as a transaction, or remove the write."));
        } else if (succeeded) {
            endorsed = Instant.now();
            checkRichQueries(accesses);
        }
    }

    private void checkRichQueries(List<StateAccess> accesses) {
        String risk =
                " The query is not run again at commit, so the transaction stays valid if another one adds a match.";
        Optional<StateAccess> after = AccessRules.writeAfterRichQuery(accesses);
        if (after.isPresent()) {
            report(
                    Finding.Kind.WRITE_AFTER_RICH_QUERY,
                    "The transaction wrote " + name(after.get()) + " after a rich query." + risk
                            + " Use a key or a range of composite keys.");
        } else {
            AccessRules.writeBeforeRichQuery(accesses)
                    .ifPresent(write -> report(
                            Finding.Kind.WRITE_BEFORE_RICH_QUERY,
                            "The transaction wrote " + name(write)
                                    + " before a rich query, which does not see that write." + risk
                                    + " Use a key or a range of composite keys, or query in a separate call."));
        }
    }

    private String name(StateAccess access) {
        return access.subject() + (access.contract().equals(proposal.chaincode()) ? "" : " of " + access.contract());
    }

    void report(Finding.Kind kind, String cause) {
        findings.accept(new Finding(
                kind, proposal.channel(), proposal.chaincode(), function(), proposal.transactionId(), cause));
    }

    String function() {
        return proposal.arguments().isEmpty()
                ? ""
                : ClientText.of(proposal.arguments().get(0));
    }

    /** The Java shim replaces the text of a refusal with "Unsuccessful response received". */
    synchronized Optional<String> hiddenRefusal() {
        ChaincodeMessage result = calls.isEmpty() ? null : calls.get(0).result;
        if (lastRefusal == null || result == null) {
            return Optional.empty();
        }
        Response response = Transcript.response(result);
        String refusal = lastRefusal.getPayload().toStringUtf8();
        return Transcript.isSuccess(response) || response.getMessage().contains(refusal)
                ? Optional.empty()
                : Optional.of("The peer has refused a request of the contract: "
                        + Printable.of(refusal.replace("transaction ID: " + proposal.transactionId() + ": ", "")));
    }

    /** Returns when the peer endorsed the proposal, if it did. */
    synchronized Optional<Instant> endorsed() {
        return Optional.ofNullable(endorsed);
    }

    /** Notes that the transaction is in a block, and returns false if it has been in one before. */
    synchronized boolean markCommitted() {
        boolean isFirst = !committed;
        committed = true;
        return isFirst;
    }

    /** Returns the calls, with that of the client first. It returns none if they are incomplete or have private data. */
    synchronized List<Transcript> repeatable() {
        List<Transcript> transcripts = new ArrayList<>();
        for (Call call : calls) {
            if (call.first == null || call.result == null) {
                return List.of();
            }
            transcripts.add(new Transcript(call.contract, call.stream, call.first, List.copyOf(call.own), call.result));
        }
        boolean isPrivate = proposal.hasTransientData()
                || exchanges.stream().flatMap(each -> each.accesses().stream()).anyMatch(StateAccess::isPrivate);
        return isPrivate || hasLateRequest || bytes > RECORDED_BYTES ? List.of() : transcripts;
    }

    /** Estimates the memory that this object retains. */
    synchronized long size() {
        return OVERHEAD + 2L * proposal.signed().getSerializedSize() + bytes;
    }
}
