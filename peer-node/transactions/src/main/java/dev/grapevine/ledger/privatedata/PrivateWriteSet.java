package dev.grapevine.ledger.privatedata;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.SignaturePolicyEnvelope;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;
import org.hyperledger.fabric.protos.ledger.rwset.CollectionPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.NsPvtReadWriteSet;
import org.hyperledger.fabric.protos.ledger.rwset.TxPvtReadWriteSet;
import org.hyperledger.fabric.protos.peer.CollectionConfig;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;

/**
 * What one transaction wrote to one collection, from its endorsement until its commit. The endorser, the gossip layer and the transient store
 * all handle this record.
 *
 * @param transaction the transaction's id
 * @param writes a serialised kvrwset.KVRWSet, which {@link PrivateSet} parses
 * @param height number of blocks that the endorser had, unsigned
 * @param definition the endorser's definition of the collection; empty if a peer has pushed the write set without one
 */
public record PrivateWriteSet(
        ByteString transaction,
        Space collection,
        ByteString writes,
        long height,
        Optional<StaticCollectionConfig> definition) {

    /** The write set that another peer has pushed. */
    public static PrivateWriteSet of(PrivatePayload pushed) {
        return new PrivateWriteSet(
                pushed.getTxIdBytes(),
                new Space(pushed.getNamespaceBytes(), pushed.getCollectionNameBytes()),
                pushed.getPrivateRwset(),
                pushed.getPrivateSimHeight(),
                find(pushed.getCollectionName(), definitions(pushed.getCollectionConfigs())));
    }

    /**
     * The write sets in the result of a simulation.
     *
     * @param collections gives the definitions of a chaincode's collections
     */
    public static List<PrivateWriteSet> split(
            ByteString transaction,
            TxPvtReadWriteSet written,
            long height,
            Function<String, List<StaticCollectionConfig>> collections) {
        List<PrivateWriteSet> sets = new ArrayList<>();
        for (NsPvtReadWriteSet chaincode : written.getNsPvtRwsetList()) {
            List<StaticCollectionConfig> defined = collections.apply(chaincode.getNamespace());
            for (CollectionPvtReadWriteSet set : chaincode.getCollectionPvtRwsetList()) {
                Space collection = new Space(chaincode.getNamespaceBytes(), set.getCollectionNameBytes());
                sets.add(new PrivateWriteSet(
                        transaction, collection, set.getRwset(), height, find(set.getCollectionName(), defined)));
            }
        }
        return sets;
    }

    /** The write sets in an entry of a Go peer's transient store. */
    public static List<PrivateWriteSet> split(ByteString transaction, TxPvtReadWriteSetWithConfigInfo entry) {
        return split(
                transaction,
                entry.getPvtRwset(),
                entry.getEndorsedAt(),
                chaincode -> definitions(
                        entry.getCollectionConfigsOrDefault(chaincode, CollectionConfigPackage.getDefaultInstance())));
    }

    private static List<StaticCollectionConfig> definitions(CollectionConfigPackage all) {
        return all.getConfigList().stream()
                .map(CollectionConfig::getStaticCollectionConfig)
                .toList();
    }

    private static Optional<StaticCollectionConfig> find(String name, List<StaticCollectionConfig> definitions) {
        return definitions.stream()
                .filter(definition -> definition.getName().equals(name))
                .findFirst();
    }

    /** The message with which the write set is pushed to another peer. */
    public PrivatePayload toPayload() {
        PrivatePayload.Builder payload = PrivatePayload.newBuilder()
                .setCollectionNameBytes(collection.collection())
                .setNamespaceBytes(collection.namespace())
                .setTxIdBytes(transaction)
                .setPrivateRwset(writes)
                .setPrivateSimHeight(height);
        definition.ifPresent(defined ->
                payload.getCollectionConfigsBuilder().addConfigBuilder().setStaticCollectionConfig(defined));
        return payload.build();
    }

    /** The policy of the peers that may have the write set, by the endorser's definition. Without a definition no peer satisfies it. */
    public Policy members() {
        return members(definition.map(defined -> defined.getMemberOrgsPolicy().getSignaturePolicy()));
    }

    static Policy members(Optional<SignaturePolicyEnvelope> membership) {
        return membership
                .<Policy>flatMap(policy -> SignaturePolicy.compile(policy).accepted())
                .orElseGet(() -> Policy.missing("members of the collection"));
    }

    /** Leaves out the keys and values. */
    @Override
    public String toString() {
        return "private data of " + transaction.toStringUtf8() + " for " + collection;
    }
}
