package dev.grapevine.devnet.nodes;

import dev.grapevine.chaincode.endorse.Purpose;
import dev.grapevine.chaincode.hosting.ApplicationChaincodes;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.report.TransactionText;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.access.CommittedTransaction;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import io.grpc.Context;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.gossip.Chaincode;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.jspecify.annotations.Nullable;

/** One peer. Its clients' proposals pass through this class on their way to the chaincodes. */
final class DevPeer implements ApplicationChaincodes {
    private final NodeSettings settings;
    private final OrganisationPeer self;
    private final ToLongFunction<String> highest;
    private final GossipPeer peer;
    private final Map<String, FollowedLedger> ledgers = new ConcurrentHashMap<>();
    private volatile @Nullable ApplicationChaincodes chaincodes;

    /** @param highest returns the greatest height that any peer has in a channel */
    DevPeer(NodeSettings settings, OrganisationPeer self, ToLongFunction<String> highest) {
        this.settings = settings;
        this.self = self;
        this.highest = highest;
        this.peer = GossipPeer.create(settings.peer(self), settings.resources(), Meters.NONE, hosted -> {
            chaincodes = hosted;
            return this;
        });
    }

    Organisation organisation() {
        return self.organisation();
    }

    OrganisationPeer self() {
        return self;
    }

    GossipPeer peer() {
        return peer;
    }

    /** Joins a channel unless the peer has it already. The channel's first peer prints its transactions. */
    CompletableFuture<Verdict<ChannelId>> join(ChannelId channel, Block genesis) {
        CompletableFuture<Verdict<ChannelId>> joined = peer.channels().contains(channel)
                ? CompletableFuture.completedFuture(Verdict.accepted(channel))
                : peer.join(genesis);
        return joined.thenApply(verdict -> verdict.map(this::follow));
    }

    private ChannelId follow(ChannelId channel) {
        ChannelLedger ledger = peer.ledger(channel);
        boolean prints = settings.layout().peers(channel).get(0).equals(self);
        Consumer<CommittedTransaction> printer = transaction -> {
            if (prints && !(transaction.isValid() && transaction.chaincode().equals(DefinitionKeys.LIFECYCLE))) {
                settings.output().accept(new TransactionText(transaction).line(channel, ledger));
                settings.checks().committed(transaction, settings.contracts());
            }
        };
        ledgers.put(
                channel.name(),
                new FollowedLedger(ledger, printer, settings.resources().control()));
        return channel;
    }

    long height(String channel) {
        FollowedLedger followed = ledgers.get(channel);
        return followed == null ? 0 : followed.ledger().height();
    }

    CompletableFuture<Void> reach(String channel, long height) {
        FollowedLedger followed = ledgers.get(channel);
        return followed == null ? CompletableFuture.completedFuture(null) : followed.reach(height);
    }

    /** Returns the chaincodes without this class in between. */
    ApplicationChaincodes chaincodes() {
        return Objects.requireNonNull(chaincodes, "the peer has not started");
    }

    @Override
    public List<Chaincode> in(ChannelId channel) {
        return chaincodes().in(channel);
    }

    /** The peer first commits every block that another peer has, so a client sees its own writes at every organisation. */
    @Override
    public CompletableFuture<ProposalResponse> process(UnpackedProposal proposal, Purpose purpose) {
        Executor inCall =
                Context.current().fixedContextExecutor(settings.resources().services());
        return admit(proposal)
                .thenCompose(admitted -> reach(proposal.channel(), highest.applyAsLong(proposal.channel())))
                .thenComposeAsync(current -> settings.checks().process(chaincodes(), proposal, purpose), inCall)
                .thenApply(response -> {
                    if (!proposal.chaincode().equals(DefinitionKeys.LIFECYCLE)) {
                        settings.proposals()
                                .add(
                                        self,
                                        proposal,
                                        response,
                                        settings.checks().hiddenRefusal(proposal.transactionId()));
                    }
                    return response;
                });
    }

    private CompletableFuture<Void> admit(UnpackedProposal proposal) {
        return settings.contracts().stream()
                .filter(contract -> contract.spec().name().equals(proposal.chaincode()))
                .findFirst()
                .map(contract -> contract.admit(proposal.transactionId()))
                .orElseGet(() -> CompletableFuture.completedFuture(null));
    }
}
