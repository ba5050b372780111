package dev.grapevine.devnet.report;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import dev.grapevine.base.BoundedMap;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.ledger.reason.ClientText;
import dev.grapevine.services.gateway.ResultDifference;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/** Reports the proposals that will reach no block: those that fail, and those whose results differ between peers. */
public final class ProposalReport {
    private static final int ERROR_STATUS = 400;
    private static final int REMEMBERED_BYTES = 16 << 20;
    private static final int ENTRY_BYTES = 4 << 10;

    private static final int REMEMBERED_REFUSALS = 1_000;
    private static final int KEPT_FAILURES = 20;
    private static final int KEPT_LENGTH = 2_000;

    /** A line that has been printed about a proposal, and its parts. */
    public record Failure(Instant time, String line, String outcome, String call, String cause) {}

    private record Result(OrganisationPeer endorser, ByteString payload) {}

    private record Refusal(String transactionId, String organisation, int messageHash) {}

    private final Consumer<String> output;
    private final Map<Refusal, OrganisationPeer> firstRefusers = BoundedMap.ofLastPut(REMEMBERED_REFUSALS);
    private final Queue<Failure> failures = EvictingQueue.create(KEPT_FAILURES);
    private final Cache<String, Result> firstResults = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(REMEMBERED_BYTES)
            .weigher(
                    (String id, Result result) -> ENTRY_BYTES + result.payload().size())
            .build();

    public ProposalReport(Consumer<String> output) {
        this.output = output;
    }

    /**
     * Takes a peer's response on any thread.
     *
     * @param hiddenRefusal the reason of a failure, if the response lacks it
     */
    public void add(
            OrganisationPeer endorser,
            UnpackedProposal proposal,
            ProposalResponse response,
            Optional<String> hiddenRefusal) {
        // A gateway also abandons a late endorser when others have sufficed.
        if (response.getResponse().getStatus() >= ERROR_STATUS && !response.equals(Answer.ABANDONED.unsigned())) {
            String message = response.getResponse().getMessage();
            if (!repeatsAnotherPeer(endorser, proposal, message)) {
                print(
                        proposal,
                        "FAILED",
                        " at " + endorser + ": " + Printable.of(message)
                                + hiddenRefusal.map(" "::concat).orElse(""));
            }
        } else if (response.hasEndorsement()) {
            Result first = firstResults
                    .asMap()
                    .putIfAbsent(proposal.transactionId(), new Result(endorser, response.getPayload()));
            if (first != null
                    && !first.endorser().equals(endorser)
                    && !first.payload().equals(response.getPayload())) {
                print(
                        proposal,
                        "MISMATCH",
                        ": " + first.endorser() + " and " + endorser + " differ in "
                                + ResultDifference.inDetail(first.payload(), response.getPayload()));
            }
        }
    }

    /** After a refusal, the gateway tries the organisation's other peers, which usually give the same one. */
    private synchronized boolean repeatsAnotherPeer(
            OrganisationPeer endorser, UnpackedProposal proposal, String message) {
        Refusal refusal =
                new Refusal(proposal.transactionId(), endorser.organisation().name(), message.hashCode());
        return !firstRefusers.computeIfAbsent(refusal, any -> endorser).equals(endorser);
    }

    /** Returns the latest failures, with the newest first. */
    public synchronized List<Failure> failures() {
        return Lists.reverse(List.copyOf(failures));
    }

    private void print(UnpackedProposal proposal, String outcome, String detail) {
        String call = TransactionText.shortened(TransactionText.call(proposal.chaincode(), proposal.arguments()));
        String line =
                ClientText.name(ByteString.copyFromUtf8(proposal.channel())) + " " + outcome + " " + call + detail;
        String cause = ClientText.shortened(detail.replaceFirst("^:? ", ""), KEPT_LENGTH);
        synchronized (this) {
            failures.add(new Failure(Instant.now(), ClientText.shortened(line, KEPT_LENGTH), outcome, call, cause));
        }
        output.accept(line);
    }
}
