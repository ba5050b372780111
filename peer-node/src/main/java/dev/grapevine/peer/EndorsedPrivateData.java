package dev.grapevine.peer;

import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.pvtstore.ChannelPrivateData;
import dev.grapevine.ledger.pvtstore.PushedSet;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.peer.replication.PeerNode;
import dev.grapevine.privdata.Distribution.PrivateWrites;
import dev.grapevine.privdata.PrivateDataExchange;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;

/**
 * Stores the private writes of an endorsed transaction here, and on as many other members as its collections demand, before the endorsement is
 * given away.
 *
 * @param loop the node's
 * @param self who endorses
 */
record EndorsedPrivateData(NodeChannels channels, PeerNode node, Scheduler loop, PkiId self) {

    /** Completes when all copies exist; fails with an {@link EndorsementException} if they cannot be made. */
    CompletableFuture<Void> secure(UnpackedProposal call, TxPvtReadWriteSetWithConfigInfo data) {
        ChannelPrivateData own = channels.open()
                .find(new ChannelId(call.channel()))
                .flatMap(channel -> channel.ledger().privateData())
                .orElseThrow(() -> new EndorsementException("this peer keeps no private data"));
        List<PrivateWrites> sets = sets(call, data);
        // Distributed first, so that an endorsement that fails for want of copies leaves nothing here.
        return distribute(new ChannelId(call.channel()), sets)
                .thenCompose(done -> CompletableFuture.allOf(
                        sets.stream().map(writes -> keep(own, writes.set())).toArray(CompletableFuture[]::new)));
    }

    private static List<PrivateWrites> sets(UnpackedProposal call, TxPvtReadWriteSetWithConfigInfo data) {
        List<PrivateWrites> sets = new ArrayList<>();
        for (NsPvtReadWriteSet chaincode : data.getPvtRwset().getNsPvtRwsetList()) {
            CollectionConfigPackage defined = data.getCollectionConfigsMap()
                    .getOrDefault(chaincode.getNamespace(), CollectionConfigPackage.getDefaultInstance());
            for (CollectionPvtReadWriteSet written : chaincode.getCollectionPvtRwsetList()) {
                StaticCollectionConfig collection = defined.getConfigList().stream()
                        .map(CollectionConfig::getStaticCollectionConfig)
                        .filter(config -> config.getName().equals(written.getCollectionName()))
                        .findFirst()
                        .orElseThrow(() -> new EndorsementException(
                                "collection " + written.getCollectionName() + " is not defined"));
                PrivatePayload set = PrivatePayload.newBuilder()
                        .setCollectionName(written.getCollectionName())
                        .setNamespace(chaincode.getNamespace())
                        .setTxId(call.transactionId())
                        .setPrivateRwset(written.getRwset())
                        .setPrivateSimHeight(data.getEndorsedAt())
                        .setCollectionConfigs(CollectionConfigPackage.newBuilder()
                                .addConfig(CollectionConfig.newBuilder().setStaticCollectionConfig(collection)))
                        .build();
                sets.add(new PrivateWrites(
                        set, members(collection), collection.getRequiredPeerCount(), collection.getMaximumPeerCount()));
            }
        }
        return sets;
    }

    private static Policy members(StaticCollectionConfig collection) {
        return SignaturePolicy.compile(collection.getMemberOrgsPolicy().getSignaturePolicy())
                .<Policy>map(policy -> policy)
                .accepted()
                .orElseGet(() -> Policy.missing("members of " + collection.getName()));
    }

    private CompletableFuture<Void> keep(ChannelPrivateData own, PrivatePayload set) {
        CompletableFuture<Void> kept = new CompletableFuture<>();
        PushedSet pushed = new PushedSet(
                set.getTxIdBytes(),
                new Space(set.getNamespaceBytes(), set.getCollectionNameBytes()),
                set.getPrivateRwset(),
                set.getPrivateSimHeight(),
                self.bytes(),
                loop.wallTime());
        own.keepEndorsed(pushed, (verdict, failure) -> {
            if (verdict == null) {
                kept.completeExceptionally(new EndorsementException("it could not be stored: " + failure));
            } else if (verdict.isAccepted()) {
                kept.complete(null);
            } else {
                kept.completeExceptionally(
                        new EndorsementException(verdict.rejection().detail()));
            }
        });
        return kept;
    }

    private CompletableFuture<Void> distribute(ChannelId channel, List<PrivateWrites> sets) {
        CompletableFuture<Void> distributed = new CompletableFuture<>();
        loop.execute(() -> {
            Optional<PrivateDataExchange> exchange = node.privateData(channel);
            if (exchange.isEmpty()) {
                distributed.completeExceptionally(new EndorsementException("this peer keeps no private data"));
            } else {
                exchange.get().distribution().distribute(sets, fault -> conclude(fault, distributed));
            }
        });
        return distributed;
    }

    private static void conclude(Optional<Rejection> fault, CompletableFuture<Void> distributed) {
        fault.ifPresentOrElse(
                why -> distributed.completeExceptionally(new EndorsementException(why.detail())),
                () -> distributed.complete(null));
    }
}
