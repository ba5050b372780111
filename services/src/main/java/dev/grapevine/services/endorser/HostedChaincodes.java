package dev.grapevine.services.endorser;

import com.google.common.util.concurrent.MoreExecutors;
import dev.grapevine.chaincode.connection.ChaincodeServices;
import dev.grapevine.chaincode.connection.TemplateValues;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.DefinitionKeys;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Endorser;
import dev.grapevine.chaincode.endorse.EndorserPorts;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chaincodes that run on a peer: its packages, the streams to their services, and the endorser. Safe from any thread. */
public final class HostedChaincodes implements ApplicationChaincodes, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HostedChaincodes.class);

    /** Every peer of Fabric announces {@code _lifecycle} so. */
    private static final Chaincode LIFECYCLE = Chaincode.newBuilder()
            .setName(DefinitionKeys.LIFECYCLE)
            .setVersion("1")
            .build();

    private final ChaincodeHost host;
    private final ServedChannels channels;
    private final PackageFolder packages;
    private final ChaincodeServices services;
    private final Endorser endorser;
    private final Map<ChannelId, List<Chaincode>> announced = new ConcurrentHashMap<>();

    public HostedChaincodes(ChaincodeHost host, ServedChannels channels, Access access) throws IOException {
        this.host = host;
        this.channels = channels;
        String mspId = host.self().mspId().name();
        packages = new PackageFolder(host.folder(), () -> channels.names().forEach(this::announce));
        services = new ChaincodeServices(
                packages,
                TemplateValues.of(System.getenv()),
                new ChaincodeDialer(host.resources()),
                host.startTimeout(),
                Protocol.V3);
        endorser = new Endorser(new EndorserPorts(
                mspId,
                channels::find,
                access,
                packages,
                services::open,
                new LifecycleChaincode(mspId, Protocol.V3, packages, this::invokable, access),
                call -> Optional.empty(),
                host.limits(),
                this::deadline,
                () -> MoreExecutors.newSequentialExecutor(host.resources().services())));
    }

    private Runnable deadline(Runnable over) {
        CompletableFuture<Void> timer = CompletableFuture.runAsync(
                over,
                CompletableFuture.delayedExecutor(
                        host.executeTimeout().toMillis(),
                        TimeUnit.MILLISECONDS,
                        host.resources().services()));
        return () -> timer.cancel(false);
    }

    @Override
    public List<Chaincode> in(ChannelId channel) {
        return Stream.concat(
                        invokable(channel).stream()
                                .map(chaincode -> Chaincode.newBuilder()
                                        .setName(chaincode.name())
                                        .setVersion(Long.toString(chaincode.sequence()))
                                        .build()),
                        Stream.of(LIFECYCLE))
                .toList();
    }

    @Override
    public CompletableFuture<ProposalResponse> endorse(UnpackedProposal proposal) {
        return endorser.process(proposal)
                .thenCompose(answer -> answer.privateData()
                        .map(data -> host.privateData()
                                .apply(proposal, data)
                                .handle((done, failure) -> failure == null ? answer : undistributed(failure)))
                        .orElseGet(() -> CompletableFuture.completedFuture(answer)))
                .thenApply(answer -> answer.signedBy(host.self()))
                .exceptionally(HostedChaincodes::refuse);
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

    private static Answer undistributed(Throwable failure) {
        return Answer.refusal(
                "error in simulation: failed to distribute private collection: " + EndorsementException.text(failure));
    }

    /** Announces the chaincodes of a channel that has been opened, now and after every block that changes definitions or approvals. */
    public void opened(ServedChannel channel) {
        Runnable unused = channel.ledger().onValidated(block -> {
            if (block.updates().spaces().keySet().stream()
                    .anyMatch(space -> space.namespace().equals(DefinitionKeys.NAMESPACE))) {
                announce(channel.id());
            }
        });
        announce(channel.id());
    }

    /** What a program has announced by itself stands until the list changes. */
    private void announce(ChannelId channel) {
        host.resources().services().execute(() -> {
            List<Chaincode> here = in(channel);
            if (!here.equals(announced.put(channel, here))) {
                host.announcer().accept(channel, here);
            }
        });
    }

    private Map<String, List<InvokableChaincode>> invokable() {
        return channels.names().stream().collect(Collectors.toMap(ChannelId::name, this::invokable));
    }

    /** The chaincodes that can be invoked in a channel; none while the channel's state is not known. */
    private List<InvokableChaincode> invokable(ChannelId channel) {
        Optional<ServedChannel> open = channels.find(channel);
        if (open.isEmpty() || open.get().ledger().obstacle().isPresent()) {
            return List.of();
        }
        try (LedgerMoment moment = open.get().moment()) {
            return InvokableChaincode.all(moment, host.self().mspId().name(), packages.ids());
        }
    }

    @Override
    public void close() {
        services.close();
    }
}
