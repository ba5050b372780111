package dev.grapevine.peer;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.connection.ChaincodeServices;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.conversation.Protocol;
import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.definition.DefinitionKeys;
import dev.grapevine.chaincode.definition.InvokableChaincode;
import dev.grapevine.chaincode.endorse.Answer;
import dev.grapevine.chaincode.endorse.Endorser;
import dev.grapevine.chaincode.endorse.EndorserPorts;
import dev.grapevine.chaincode.install.PackageFolder;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.ChannelRights;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.ProposalException;
import dev.grapevine.chaincode.proposal.ProposedCall;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.config.ChaincodeSettings;
import dev.grapevine.peer.trust.ConfiguredTrust;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.endorser.ApplicationChaincodes;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.hyperledger.fabric.protos.peer.Endorsement;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The chaincodes that run on a peer: its packages, the streams to their services, and the endorser. Safe from any thread. */
final class PeerChaincodes implements ApplicationChaincodes, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PeerChaincodes.class);

    private static final int FAILED = 500;

    private final String mspId;
    private final NodeChannels channels;
    private final PackageFolder packages;
    private final ChaincodeServices services;
    private final Endorser endorser;
    private final SigningIdentity self;
    private final EndorsedPrivateData privateData;

    private PeerChaincodes(
            PeerOptions options,
            NodeResources resources,
            NodeChannels channels,
            ConfiguredTrust trust,
            EndorsedPrivateData privateData)
            throws IOException {
        this.mspId = options.node().identity().mspId().name();
        this.channels = channels;
        this.self = options.node().identity();
        this.privateData = privateData;
        ChaincodeSettings settings = options.services().chaincode();
        packages =
                new PackageFolder(options.node().storage().resolve("lifecycle").resolve("chaincodes"));
        services = new ChaincodeServices(
                packages,
                ServiceVariables.of(System.getenv()),
                new ServiceDialer(resources),
                settings.startTimeout(),
                Protocol.V3);
        ChannelRights rights = new ChannelRights(trust.crypto());
        endorser = new Endorser(new EndorserPorts(
                mspId,
                name -> channels.open().served(name).map(ChannelAsEndorsed::new),
                rights,
                packages,
                services::open,
                new LifecycleChaincode(mspId, Protocol.V3, packages, this::invokable, rights),
                call -> Optional.empty(),
                new Invocation.Limits(
                        settings.queryResults(),
                        new OwnCollection(mspId, settings.requiredCopies(), settings.copies())),
                over -> deadline(over, settings, resources.services()),
                () -> MoreExecutors.newSequentialExecutor(resources.services())));
    }

    /** @param privateData takes what endorsed transactions have written privately */
    static PeerChaincodes of(
            PeerOptions options,
            NodeResources resources,
            NodeChannels channels,
            ConfiguredTrust trust,
            EndorsedPrivateData privateData)
            throws IOException {
        return new PeerChaincodes(options, resources, channels, trust, privateData);
    }

    private static Runnable deadline(Runnable over, ChaincodeSettings settings, Executor executor) {
        CompletableFuture<Void> timer = CompletableFuture.runAsync(
                over,
                CompletableFuture.delayedExecutor(
                        settings.executeTimeout().toMillis(), TimeUnit.MILLISECONDS, executor));
        return () -> timer.cancel(false);
    }

    @Override
    public Set<String> in(String channel) {
        Set<String> names = new TreeSet<>();
        if (ChannelId.isLegal(channel)) {
            invokable(new ChannelId(channel)).forEach(chaincode -> names.add(chaincode.name()));
        }
        names.add(DefinitionKeys.LIFECYCLE);
        return names;
    }

    @Override
    public CompletableFuture<ProposalResponse> endorse(SignedProposal proposal) {
        return endorser.process(proposal)
                .thenCompose(answer -> answer.privateData()
                        .map(data -> privateData
                                .secure(ProposedCall.unpack(proposal), data)
                                .handle((done, failure) -> failure == null ? sign(answer) : undistributed(failure)))
                        .orElseGet(() -> CompletableFuture.completedFuture(sign(answer))))
                .exceptionally(PeerChaincodes::refuse);
    }

    private static ProposalResponse refuse(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof StatusRuntimeException unavailable) {
            throw unavailable;
        }
        if (!(cause instanceof ProposalException)) {
            log.error("a proposal could not be carried out", cause);
        }
        throw Status.UNKNOWN.withDescription(String.valueOf(cause.getMessage())).asRuntimeException();
    }

    private static ProposalResponse undistributed(Throwable failure) {
        return ProposalResponse.newBuilder()
                .setResponse(Response.newBuilder()
                        .setStatus(FAILED)
                        .setMessage("error in simulation: failed to distribute private collection: "
                                + EndorsementException.text(failure)))
                .build();
    }

    /** Signs payload and identity, as Fabric's own endorsement plugin does. */
    private ProposalResponse sign(Answer answer) {
        ProposalResponse.Builder response = ProposalResponse.newBuilder().setResponse(answer.response());
        answer.interest().ifPresent(response::setInterest);
        answer.payload().ifPresent(payload -> {
            response.setPayload(payload);
            if (answer.endorsed()) {
                response.setVersion(1)
                        .setEndorsement(Endorsement.newBuilder()
                                .setEndorser(self.serialized())
                                .setSignature(self.sign(payload.concat(self.serialized()))));
            }
        });
        return response.build();
    }

    /** Sets who is told that a package has been installed. */
    void whenInstalled(Runnable listener) {
        packages.whenAdded(listener);
    }

    /** How things stand with each installed chaincode. */
    List<ChaincodeServices.Status> statuses() {
        return services.statuses();
    }

    /** The chaincodes that can be invoked on this peer, by channel. */
    Map<String, List<InvokableChaincode>> invokable() {
        Map<String, List<InvokableChaincode>> found = new TreeMap<>();
        for (ChannelId channel : channels.names()) {
            found.put(channel.name(), invokable(channel));
        }
        return found;
    }

    /** Those of one channel; none while its state is not known. */
    List<InvokableChaincode> invokable(ChannelId channel) {
        Optional<OpenChannel> open = channels.open().find(channel);
        if (open.isEmpty() || open.get().obstacle().isPresent()) {
            return List.of();
        }
        try (LedgerMoment moment = open.get().ledger().moment()) {
            return InvokableChaincode.all(moment, mspId, packages.ids());
        }
    }

    private record ChannelAsEndorsed(OpenChannel channel) implements EndorsingChannel {
        @Override
        public ChannelConfig config() {
            return channel.configuration();
        }

        @Override
        public LedgerMoment moment() {
            return channel.ledger().moment();
        }

        @Override
        public boolean hasTransaction(ByteString id) {
            return channel.state().hasTransaction(id);
        }
    }

    @Override
    public void close() {
        services.close();
    }
}
