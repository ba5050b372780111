package dev.grapevine.chaincode.endorse;

import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_CHAINCODE_INSTANTIATION_FAILURES;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_PROPOSAL_ACL_FAILURES;
import static dev.grapevine.proto.metrics.ChaincodeMetrics.ENDORSER_PROPOSAL_SIMULATION_FAILURES;

import dev.grapevine.base.time.Completions;
import dev.grapevine.chaincode.definition.ChaincodeParameters;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Simulator;
import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers proposals as Fabric's endorsers do, to the byte where the answer is signed. Safe from any thread. */
public final class Endorser {
    private static final Logger log = LoggerFactory.getLogger(Endorser.class);

    private final EndorserPorts ports;
    private final ProposalCheck check;

    public Endorser(EndorserPorts ports) {
        this.ports = ports;
        this.check = new ProposalCheck(ports.channels(), ports.access()::checkMember, ports.metrics());
    }

    /**
     * Has a proposal carried out. When the current gRPC context is cancelled, its queries stop and it is not endorsed.
     *
     * @return fails with a {@link ProposalException} if the call itself is to fail. Unexpected failures are logged
     */
    public CompletableFuture<Answer> process(UnpackedProposal call, Purpose purpose) {
        Executor lane = ports.lanes().newLane();
        Context client = Context.current();
        return CompletableFuture.completedFuture(call)
                .thenComposeAsync(proposal -> begin(proposal, purpose, lane, client), lane)
                .whenComplete((answer, failure) -> logIfUnexpected(failure));
    }

    private CompletableFuture<Answer> begin(UnpackedProposal call, Purpose purpose, Executor lane, Context client) {
        try {
            Optional<Answer> refused = check.all(call);
            if (refused.isPresent()) {
                return CompletableFuture.completedFuture(refused.get());
            }
            Optional<EndorsingChannel> channel =
                    call.channel().isEmpty() ? Optional.empty() : Optional.of(joined(call.channel()));
            if (channel.isPresent() && !call.chaincode().equals(DefinitionKeys.LIFECYCLE)) {
                requireRight(call);
            }
            return simulate(call, purpose, channel.orElse(null), lane, client);
        } catch (NoStateException noState) {
            // Not an error of the call, after which a Go gateway would drop its connection to this peer.
            return CompletableFuture.completedFuture(Answer.unfit(String.valueOf(noState.getMessage())));
        }
    }

    private EndorsingChannel joined(String channel) {
        return ports.channels()
                .find(channel)
                .orElseThrow(() -> new NoStateException("channel " + channel + " has just been closed"));
    }

    private static CompletableFuture<Answer> refusal(String why) {
        return CompletableFuture.completedFuture(Answer.refusal(why));
    }

    private void requireRight(UnpackedProposal call) {
        ports.access()
                .checkRight(call.channel(), "peer/Propose", call.creator().identity())
                .ifPresent(why -> {
                    ports.metrics().failed(ENDORSER_PROPOSAL_ACL_FAILURES, call);
                    throw new ProposalException(why.detail());
                });
    }

    private CompletableFuture<Answer> simulate(
            UnpackedProposal call, Purpose purpose, @Nullable EndorsingChannel channel, Executor lane, Context client) {
        @Nullable
        Simulator simulator = channel == null
                ? null
                : new Simulator(
                        channel.moment(), call.transactionId(), ports.limits().maxSetSize());
        Execution execution = new Execution(call, ports, lane, client);
        return CompletableFuture.completedFuture(execution)
                .thenCompose(begun -> execute(begun, call, purpose, channel, simulator))
                .whenComplete((answer, failure) -> {
                    execution.close();
                    if (simulator != null) {
                        simulator.close();
                    }
                });
    }

    private CompletableFuture<Answer> execute(
            Execution execution,
            UnpackedProposal call,
            Purpose purpose,
            @Nullable EndorsingChannel channel,
            @Nullable Simulator simulator) {
        Optional<InvokableChaincode> chaincode;
        try {
            chaincode = execution.proposed(channel, simulator);
        } catch (EndorsementException e) {
            ports.metrics().failed(ENDORSER_CHAINCODE_INSTANTIATION_FAILURES, call);
            return refusal("make sure the chaincode " + call.chaincode() + " has been successfully defined on channel "
                    + call.channel() + " and try again: " + e.text());
        }
        AnswerBuilder builder = new AnswerBuilder(
                call,
                purpose,
                chaincode.map(InvokableChaincode::version).orElse(AnswerBuilder.SYSTEM_VERSION),
                ports.limits().ownCollection());
        String plugin = chaincode.map(InvokableChaincode::plugin).orElse(ChaincodeParameters.ENDORSEMENT_PLUGIN);
        return execution.run(call.chaincode(), call.input(), channel, simulator).handle((last, failure) -> {
            try {
                if (last == null) {
                    logIfUnexpected(failure);
                    throw new EndorsementException("error in simulation: failed to execute transaction "
                            + call.transactionId() + ": " + EndorsementException.text(failure));
                }
                return withPlugin(builder.build(last, channel, simulator, execution.isAbandoned()), plugin, call);
            } catch (EndorsementException e) {
                ports.metrics().failed(ENDORSER_PROPOSAL_SIMULATION_FAILURES, call);
                return Answer.refusal(e.text());
            }
        });
    }

    private static void logIfUnexpected(@Nullable Throwable failure) {
        Throwable cause = failure == null ? null : Completions.cause(failure);
        boolean isRefusal = cause instanceof ProposalException
                || cause instanceof StatusRuntimeException
                || cause instanceof EndorsementException
                || cause instanceof ReadRefusedException;
        if (cause != null && !isRefusal) {
            log.error("A proposal failed unexpectedly", cause);
        }
    }

    /** A definition may name an endorsement plugin that Go peers load; this peer has only the built-in plugin. */
    private Answer withPlugin(Answer answer, String plugin, UnpackedProposal call) {
        if (answer.isSuccess() && !plugin.equals(ChaincodeParameters.ENDORSEMENT_PLUGIN)) {
            ports.metrics().notEndorsed(call, /* chaincodeError= */ false);
            return Answer.refusal("endorsing with plugin failed: plugin with name " + plugin
                    + " could not be used: plugin with name " + plugin + " wasn't found");
        }
        if (answer.isClientError() && !call.channel().isEmpty()) {
            ports.metrics().notEndorsed(call, /* chaincodeError= */ !answer.equals(Answer.ABANDONED));
        }
        return answer;
    }
}
