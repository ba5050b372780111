package dev.grapevine.services.endorser;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.chaincode.connection.ChaincodeServices;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.ChaincodeStream;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.conversation.StreamSettings;
import dev.grapevine.chaincode.definition.DefinitionKeys;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Endorser;
import dev.grapevine.chaincode.endorse.EndorserPorts;
import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.node.operations.FailedCheck;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chaincodes that run on a peer: its packages, the streams to their services, and the endorser. Safe from any thread. */
public final class HostedChaincodes implements ApplicationChaincodes, AutoCloseable {
    /** How often to call {@link #review}. */
    public static final Duration REVIEW = Duration.ofSeconds(5);

    private static final Logger log = LoggerFactory.getLogger(HostedChaincodes.class);

    private final ChaincodeHost host;
    private final ServedChannels channels;
    private final InvokableChaincodes invokable;
    private final ChaincodeServices services;
    private final Endorser endorser;
    private final Executor reviews;

    /** Touched by {@link #reviews} only. */
    private final Map<ServedChannel, List<Chaincode>> announced = new HashMap<>();

    public HostedChaincodes(ChaincodeHost host, ServedChannels channels, Access access) throws IOException {
        this.host = host;
        this.channels = channels;
        this.reviews = MoreExecutors.newSequentialExecutor(host.resources().services());
        String mspId = host.self().mspId().name();
        TemplateValues templateValues = TemplateValues.of(System.getenv());
        PackageFolder packages = new PackageFolder(host.folder(), this::review);
        invokable = new InvokableChaincodes(channels, packages, mspId);
        services = new ChaincodeServices(
                packages,
                templateValues,
                new ChaincodeDialer(host.resources()),
                host.startTimeout(),
                StreamSettings.of(Protocol.V3, host.meters()));
        endorser = new Endorser(new EndorserPorts(
                mspId,
                channels::find,
                access,
                packages,
                services::open,
                new LifecycleChaincode(mspId, Protocol.V3, packages, templateValues, invokable::all, access),
                call -> Optional.empty(),
                host.limits(),
                this::deadline,
                this::lane,
                host.metrics()));
    }

    /** A timer that is stopped leaves the queue at once, and with it the transaction that it refers to. */
    private Runnable deadline(Runnable over) {
        CompletableFuture<Boolean> timer = new CompletableFuture<Boolean>()
                .completeOnTimeout(true, host.executeTimeout().toMillis(), TimeUnit.MILLISECONDS);
        CompletableFuture<Void> unused = timer.thenAccept(expired -> {
            if (expired) {
                over.run();
            }
        });
        return () -> timer.complete(false);
    }

    /** A proposal begins on the thread that has received it, which is a thread of the services already. */
    private Executor lane() {
        AtomicBoolean begun = new AtomicBoolean();
        return MoreExecutors.newSequentialExecutor(task -> {
            if (begun.getAndSet(true)) {
                host.resources().services().execute(task);
            } else {
                task.run();
            }
        });
    }

    @Override
    public List<Chaincode> in(ChannelId channel) {
        return invokable.announcement(channel);
    }

    @Override
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
        CompletableFuture<Answer> answer =
                endorser.process(proposal, purpose).thenApply(given -> explain(given, proposal));
        return (purpose == Purpose.EVALUATION
                        ? answer.thenApply(Answer::unsigned)
                        : answer.thenCompose(given -> distribute(given, proposal))
                                .thenApply(given -> given.signedBy(host.self())))
                .exceptionally(HostedChaincodes::refuse);
    }

    /** Fabric's words name neither the chaincode nor a remedy. They stay at the end, where gateways and scripts look for them. */
    private static Answer explain(Answer answer, UnpackedProposal proposal) {
        String said = answer.isOfChaincode() ? "" : answer.response().getMessage();
        if (said.endsWith(ChaincodeStream.TERMINATED)) {
            return Answer.refusal("chaincode " + proposal.chaincode()
                    + " has gone in the middle of the transaction; see its log and the peer's, and start it again: "
                    + said);
        }
        return said.endsWith(ChaincodeStream.TIMEOUT)
                ? Answer.refusal("chaincode " + proposal.chaincode()
                        + " has not answered within chaincode.executetimeout; see its log, and restart it if it hangs: "
                        + said)
                : answer;
    }

    /** Private data of a transaction that gets no endorsement is of no use to anybody. */
    private CompletableFuture<Answer> distribute(Answer answer, UnpackedProposal proposal) {
        if (!answer.endorsed() || answer.privateData().isEmpty()) {
            return CompletableFuture.completedFuture(answer);
        }
        // The distribution ends on the node's loop, which is not to sign.
        return CompletableFuture.completedFuture(answer.privateData())
                .thenCompose(data -> host.privateData().apply(new ChannelId(proposal.channel()), data))
                .handleAsync(
                        (done, failure) -> failure == null
                                ? answer
                                : Answer.refusal("error in simulation: failed to distribute private collection, txID "
                                        + proposal.transactionId() + ", channel " + proposal.channel() + ": "
                                        + EndorsementException.text(failure)),
                        host.resources().services());
    }

    private static ProposalResponse refuse(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof StatusRuntimeException unavailable) {
            throw unavailable;
        }
        if (!(cause instanceof ProposalException)) {
            log.error("a proposal could not be carried out", cause);
        }
        throw Status.UNKNOWN.withDescription(EndorsementException.text(failure)).asRuntimeException();
    }

    /** Follows the definitions and approvals of a channel that has been opened. */
    public void opened(ServedChannel channel) {
        Runnable unused = channel.ledger().onValidated(block -> {
            if (block.updates().spaces().keySet().stream()
                    .anyMatch(space -> space.namespace().equals(DefinitionKeys.NAMESPACE))) {
                review();
            }
        });
        review();
    }

    /**
     * Connects to the chaincodes that can be invoked, and announces them where the list has changed; a list that a program has announced by
     * itself stands until then. Returns at once.
     */
    public void review() {
        reviews.execute(() -> {
            Collection<ServedChannel> open = channels.all();
            announced.keySet().retainAll(Set.copyOf(open));
            for (ServedChannel channel : open) {
                List<Chaincode> here = in(channel.id());
                if (!here.equals(announced.put(channel, here))) {
                    host.announcer().accept(channel.id(), here);
                }
            }
            services.keep(invokable.all().values().stream()
                    .flatMap(List::stream)
                    .map(InvokableChaincode::packageId)
                    .collect(Collectors.toSet()));
        });
    }

    /** How things stand with the chaincodes that can be invoked in a channel. */
    public List<ChaincodeStatus> statuses(ChannelId channel) {
        return invokable.in(channel).stream()
                .map(chaincode -> {
                    ChaincodeServices.Status status = services.status(chaincode.packageId());
                    return ChaincodeStatus.newBuilder()
                            .setName(chaincode.name())
                            .setPackageId(chaincode.packageId().text())
                            .setConnected(status.connected())
                            .setFault(status.fault())
                            .build();
                })
                .toList();
    }

    /** The chaincodes that an operator should see to. They are no part of the peer's health: restarting the peer would not help. */
    public List<FailedCheck> faults() {
        return channels.names().stream()
                .flatMap(channel -> statuses(channel).stream()
                        .filter(status -> !status.getFault().isEmpty())
                        .map(status -> new FailedCheck(
                                "chaincode " + status.getName(),
                                "in channel " + channel + ": " + status.getFault(),
                                "Its package id is " + status.getPackageId() + ".")))
                .toList();
    }

    @Override
    public void close() {
        services.close();
    }
}
