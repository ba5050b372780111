package dev.grapevine.chaincode.endorse;

import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Conversation;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.conversation.MemoryAccount;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.RetryLaterException;
import dev.grapevine.ledger.simulator.Simulator;
import io.grpc.Context;
import io.grpc.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.ChaincodeSpec;
import org.hyperledger.fabric.protos.peer.Response;
import org.jspecify.annotations.Nullable;

/** Runs the chaincodes of one proposal: the proposed chaincode, and the chaincodes that it calls. On the proposal's lane only. */
final class Execution implements AutoCloseable {
    /** Set by the first call that initialises a version of a chaincode. */
    private static final ByteString INITIALISED = ByteString.copyFromUtf8("\0\uDBFF\uDFFFinitialized");

    /** System chaincodes that chaincodes must not call, and the reason that Fabric gives. */
    private static final Map<String, String> NOT_FOR_CHAINCODES =
            Map.of("cscc", "", "qscc", " because of potential for deadlocks");

    private static final String OVER = "the calling chaincode has ended";

    private final UnpackedProposal proposal;
    private final EndorserPorts ports;
    private final Executor lane;
    private final Context client;
    private final Map<ChaincodeStream, MemoryAccount> accounts = new HashMap<>();
    private final Set<Conversation> running = new HashSet<>();
    private @Nullable InvokableChaincode proposed;
    private boolean closed;

    Execution(UnpackedProposal proposal, EndorserPorts ports, Executor lane, Context client) {
        this.client = client;
        this.proposal = proposal;
        this.ports = ports;
        this.lane = lane;
    }

    /**
     * The proposed chaincode; empty for {@code _lifecycle}.
     *
     * @throws EndorsementException if the chaincode cannot be invoked here
     */
    Optional<InvokableChaincode> proposed(@Nullable EndorsingChannel channel, @Nullable Simulator simulator) {
        if (proposal.chaincode().equals(DefinitionKeys.LIFECYCLE)) {
            return Optional.empty();
        }
        if (channel == null || simulator == null) {
            throw new EndorsementException("could not get channel config for channel ''");
        }
        proposed = ports.chaincodes().find(proposal.chaincode(), channel, simulator);
        return Optional.of(proposed);
    }

    /**
     * Runs a chaincode.
     *
     * @return its last message; fails with an {@link EndorsementException}
     */
    CompletableFuture<ChaincodeMessage> run(
            String name, ChaincodeInput input, @Nullable EndorsingChannel channel, @Nullable Simulator simulator) {
        try {
            if (name.equals(DefinitionKeys.LIFECYCLE)) {
                @Nullable ChannelConfig config = channel == null ? null : channel.config();
                return ports.lifecycle()
                        .call(proposal, input.getArgsList(), config, simulator)
                        .whenCompleteAsync((response, failure) -> {}, lane)
                        .thenCompose(response -> completed(proposal.channel(), response));
            }
            if (channel == null || simulator == null) {
                throw new EndorsementException("no channel is named");
            }
            return launch(name, input, channel, simulator);
        } catch (RetryLaterException e) {
            return e.ready().thenComposeAsync(ready -> run(name, input, channel, simulator), lane);
        } catch (EndorsementException | ReadRefusedException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    private CompletableFuture<ChaincodeMessage> launch(
            String name, ChaincodeInput input, EndorsingChannel channel, Simulator simulator) {
        InvokableChaincode chaincode;
        try {
            // The proposed chaincode is the first to run, and has just been looked up.
            chaincode = proposed != null && accounts.isEmpty()
                    ? proposed
                    : ports.chaincodes().find(name, channel, simulator);
        } catch (EndorsementException e) {
            throw new EndorsementException("invalid invocation: [channel " + channel.name()
                    + "] failed to get chaincode container info for " + name + ": " + e.text());
        }
        initialise(chaincode, input.getIsInit(), simulator);
        // A failure, too, is handled on the lane, since the end of the proposal closes the simulator.
        return ports.streams()
                .open(chaincode.packageId())
                .thenCombine(
                        ports.indexes().declare(channel.name(), chaincode, simulator.moment()),
                        (stream, declared) -> stream)
                .handleAsync(this::connected, lane)
                .thenCompose(stream -> {
                    MemoryAccount memory = accounts.computeIfAbsent(stream, ChaincodeStream::newAccount);
                    return converse(
                            stream,
                            new Invocation(
                                    proposal,
                                    name,
                                    input,
                                    channel.config(),
                                    simulator,
                                    ports.limits(),
                                    memory,
                                    time(),
                                    this::isAbandoned),
                            channel);
                });
    }

    /** Returns whether the client no longer waits for the proposal. */
    boolean isAbandoned() {
        return client.isCancelled();
    }

    private Duration time() {
        Deadline deadline = client.getDeadline();
        return deadline == null
                ? ports.timeout()
                : Duration.ofMillis(
                        Math.min(ports.timeout().toMillis(), deadline.timeRemaining(TimeUnit.MILLISECONDS)));
    }

    private ChaincodeStream connected(@Nullable ChaincodeStream stream, @Nullable Throwable failure) {
        if (stream == null || closed) {
            throw new EndorsementException(closed ? OVER : EndorsementException.text(failure));
        }
        return stream;
    }

    private CompletableFuture<ChaincodeMessage> converse(
            ChaincodeStream stream, Invocation invocation, EndorsingChannel channel) {
        Conversation conversation = Conversation.begin(
                stream, invocation, (callee, caller) -> call(callee, caller, channel), ports.deadlines(), lane);
        running.add(conversation);
        return conversation.last().whenComplete((last, failure) -> running.remove(conversation));
    }

    /** Ends the callees that outlive their caller, which would go on reading a snapshot that is released. */
    @Override
    public void close() {
        closed = true;
        List.copyOf(running).forEach(callee -> callee.fail(OVER));
        accounts.values().forEach(MemoryAccount::close);
    }

    private static void initialise(InvokableChaincode chaincode, boolean isInit, Simulator simulator) {
        String name = chaincode.name();
        if (!chaincode.initRequired()) {
            require(!isInit, "chaincode '" + name + "' does not require initialization but called as init");
            return;
        }
        ByteString namespace = ByteString.copyFromUtf8(name);
        ByteString version = ByteString.copyFromUtf8(chaincode.version());
        boolean done = simulator.get(namespace, INITIALISED).equals(version);
        if (isInit) {
            require(!done, "chaincode '" + name + "' is already initialized but called as init");
            simulator.put(namespace, INITIALISED, version);
        } else {
            require(
                    done,
                    "chaincode '" + name + "' has not been initialized for this version, must call as init first");
        }
    }

    private static void require(boolean good, String fault) {
        if (!good) {
            throw new EndorsementException("invalid invocation: " + fault);
        }
    }

    /** Runs a chaincode that another chaincode calls. Reads and writes in another channel leave no trace. */
    private CompletableFuture<ChaincodeMessage> call(ChaincodeSpec callee, Invocation caller, EndorsingChannel here) {
        CalledName called = CalledName.of(callee.getChaincodeId().getName());
        String why = NOT_FOR_CHAINCODES.get(called.chaincode());
        if (why != null) {
            String text = "Rejecting invoke of " + called.chaincode().toUpperCase(Locale.ROOT)
                    + " from another chaincode" + why + ", original invocation for '" + proposal.chaincode() + "'";
            return completed(
                    here.name(),
                    Response.newBuilder().setStatus(500).setMessage(text).build());
        }
        boolean elsewhere = !called.channel().isEmpty() && !called.channel().equals(here.name());
        EndorsingChannel channel = elsewhere ? find(called) : here;
        requireRight(called, channel);
        Simulator simulator = elsewhere
                ? new Simulator(
                        channel.moment(),
                        proposal.transactionId(),
                        ports.limits().maxSetSize())
                : caller.simulator();
        return run(called.chaincode(), callee.getInput(), channel, simulator).handle((last, failure) -> {
            if (elsewhere) {
                simulator.close();
            }
            if (last == null) {
                throw new EndorsementException("execute failed: " + EndorsementException.text(failure));
            }
            return last;
        });
    }

    /** @param channel empty for that of the caller */
    private record CalledName(String chaincode, String channel) {
        /** {@code NAME}, {@code NAME/CHANNEL} or {@code NAME:VERSION}; the version means nothing. */
        static CalledName of(String text) {
            int channel = text.indexOf('/');
            String name = channel < 0 ? text : text.substring(0, channel);
            int version = name.indexOf(':');
            return new CalledName(
                    version < 0 ? name : name.substring(0, version), channel < 0 ? "" : text.substring(channel + 1));
        }

        boolean isSystem() {
            return chaincode.equals(DefinitionKeys.LIFECYCLE) || chaincode.equals("lscc");
        }
    }

    private EndorsingChannel find(CalledName called) {
        Optional<? extends EndorsingChannel> channel = ports.channels().find(called.channel());
        if (channel.isPresent()) {
            return channel.get();
        }
        throw new EndorsementException(
                called.isSystem()
                        ? "failed to find ledger for channel: " + called.channel()
                        : "Failed to get policy manager for channel [" + called.channel() + "]");
    }

    private void requireRight(CalledName called, EndorsingChannel channel) {
        if (!called.isSystem()) {
            ports.access()
                    .checkRight(
                            channel.name(),
                            "peer/ChaincodeToChaincode",
                            proposal.creator().identity())
                    .ifPresent(refusal -> {
                        throw new EndorsementException(refusal.detail());
                    });
        }
    }

    /** The last message of a system chaincode. */
    private CompletableFuture<ChaincodeMessage> completed(String channel, Response response) {
        return CompletableFuture.completedFuture(ChaincodeMessage.newBuilder()
                .setType(ChaincodeMessage.Type.COMPLETED)
                .setPayload(response.toByteString())
                .setTxid(proposal.transactionId())
                .setChannelId(channel)
                .build());
    }
}
