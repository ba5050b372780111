package dev.grapevine.chaincode.endorse;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.DefinitionKeys;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Rejection;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/** Answers proposals as Fabric's endorsers do, to the byte where it is signed. Safe from any thread. */
public final class Endorser {
    private final EndorserPorts ports;

    public Endorser(EndorserPorts ports) {
        this.ports = ports;
    }

    /**
     * Has a proposal carried out.
     *
     * @return fails with a {@link ProposalException} if the call itself is to fail
     */
    public CompletableFuture<Answer> process(UnpackedProposal call) {
        Executor lane = ports.lanes().get();
        return CompletableFuture.completedFuture(call).thenComposeAsync(proposal -> begin(proposal, lane), lane);
    }

    private CompletableFuture<Answer> begin(UnpackedProposal call, Executor lane) {
        Optional<? extends EndorsingChannel> channel =
                call.channel().isEmpty() ? Optional.empty() : ports.channels().apply(call.channel());
        if (channel.isEmpty() && !call.channel().isEmpty()) {
            return refusal("channel '" + call.channel() + "' not found");
        }
        call.requireGoodHeader();
        requireMember(call);
        channel.ifPresent(joined -> requireNew(call, joined));
        Optional<Response> other = ports.others().apply(call);
        if (other.isPresent()) {
            return CompletableFuture.completedFuture(AnswerBuilder.ofSystemChaincode(call, other.get()));
        }
        if (!call.chaincode().equals(DefinitionKeys.LIFECYCLE)) {
            requireRight(call);
        }
        return simulate(call, channel.orElse(null), lane);
    }

    private static CompletableFuture<Answer> refusal(String why) {
        return CompletableFuture.completedFuture(Answer.refusal(why));
    }

    private void requireMember(UnpackedProposal call) {
        ports.access().checkMember(call.channel(), call.creator()).ifPresent(why -> {
            throw UnpackedProposal.invalid(
                    "access denied: channel [" + call.channel() + "] creator org " + why.detail());
        });
    }

    private static void requireNew(UnpackedProposal call, EndorsingChannel channel) {
        if (channel.hasTransaction(ByteString.copyFromUtf8(call.transactionId()))) {
            throw new ProposalException("duplicate transaction found [" + call.transactionId() + "]. Creator ["
                    + Hex.of(call.signature().getCreator()) + "]");
        }
    }

    private void requireRight(UnpackedProposal call) {
        if (!call.channel().isEmpty()) {
            Optional<Rejection> refusal = ports.access().checkChannel(call.channel(), "peer/Propose", call.creator());
            refusal.ifPresent(why -> {
                throw new ProposalException(why.detail());
            });
        }
    }

    private CompletableFuture<Answer> simulate(
            UnpackedProposal call, @Nullable EndorsingChannel channel, Executor lane) {
        @Nullable Simulator simulator = channel == null ? null : new Simulator(channel.moment(), call.transactionId());
        Execution execution = new Execution(call, ports, lane);
        CompletableFuture<Answer> answer;
        try {
            String version = execution.version(channel, simulator);
            answer = execution
                    .run(call.chaincode(), call.input(), channel, simulator)
                    .handle((last, failure) -> last == null
                            ? Answer.refusal("error in simulation: failed to execute transaction "
                                    + call.transactionId() + ": " + EndorsementException.text(failure))
                            : answer(call, channel, simulator, version, last));
        } catch (EndorsementException e) {
            answer = refusal("make sure the chaincode " + call.chaincode()
                    + " has been successfully defined on channel " + call.channel() + " and try again: " + e.text());
        }
        return answer.whenComplete((given, failure) -> {
            if (simulator != null) {
                simulator.close();
            }
        });
    }

    private Answer answer(
            UnpackedProposal call,
            @Nullable EndorsingChannel channel,
            @Nullable Simulator simulator,
            String version,
            ChaincodeMessage last) {
        try {
            return new AnswerBuilder(call, version, ports.limits().ownCollection()).build(last, channel, simulator);
        } catch (EndorsementException e) {
            return Answer.refusal(e.text());
        }
    }
}
