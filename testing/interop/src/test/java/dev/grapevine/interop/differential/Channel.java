package dev.grapevine.interop.differential;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.chaincode.deploy.ClientRequests;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.interop.lab.HandmadeOrderer;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.ledger.compose.TransactionDraft;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.ledger.rwset.TxReadWriteSet;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.SignedProposal;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/**
 * The channel of one seed, with an orderer of its own. Both peers simulate each transaction, so that each has the private data in its transient
 * store. The test signs the endorsements for both organisations.
 */
final class Channel {
    private static final String LIFECYCLE = DefinitionChanges.LIFECYCLE;

    final ChannelId id;
    final Block genesis;

    private final Testbed testbed;
    private final List<Peer> peers;
    private final Consumer<String> journal;
    private final HandmadeOrderer orderer;
    private final ClientRequests client;
    private final List<SigningIdentity> endorsers;
    private final NavigableMap<Height, Endorsed> ordered = new TreeMap<>();
    private final Map<String, Height> places = new HashMap<>();
    private long sequence;

    /** A transaction that is ready for ordering. */
    record Endorsed(String id, Envelope envelope, List<Change> changes) {}

    Channel(Testbed testbed, ChannelId id, Peer subject, Consumer<String> journal) throws IOException {
        this.testbed = testbed;
        this.id = id;
        this.peers = List.of(testbed.reference, subject);
        this.journal = journal;
        NetworkDescription network = testbed.network;
        Endpoint address = new Endpoint(PeerSpec.LOOPBACK, Ports.free());
        genesis = GenesisBlock.of(network.withOrderers(address).profile(id));
        orderer = HandmadeOrderer.start(genesis, network.orderer().identity(), address.port());
        // The reference stays in the channel, and would keep dialling a port that another node may get.
        testbed.onClose(orderer::close);
        client = new ClientRequests(network.user(1, Organisation.ADMIN).identity(), ByteString.EMPTY);
        endorsers = List.of(network.peer(1, 0).identity(), network.peer(2, 0).identity());
    }

    long height() {
        return orderer.height();
    }

    /** Approves and commits the next definition of the chaincode. */
    void define(CollectionConfigPackage collections) {
        ApproveChaincodeDefinitionForMyOrgArgs.Builder definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(RelayChaincode.NAME)
                .setVersion("1.0")
                .setSequence(++sequence)
                .setCollections(collections);
        // The arguments of a commit are those of an approval without the package.
        ByteString commit = definition.build().toByteString();
        definition.getSourceBuilder().getLocalPackageBuilder().setPackageId(testbed.chaincode.packageId());
        submit("ApproveChaincodeDefinitionForMyOrg", definition.build().toByteString());
        submit("CommitChaincodeDefinition", commit);
    }

    private void submit(String function, ByteString argument) {
        Proposal proposal = client.proposal(id.name(), LIFECYCLE, function, argument);
        order(List.of(sign(LIFECYCLE, nonce(proposal), simulate(proposal), List.of())));
        awaitCommits();
    }

    Endorsed endorse(List<Change> changes) {
        Proposal proposal = proposal(changes.stream().map(Change::request).toList());
        return sign(RelayChaincode.NAME, nonce(proposal), simulate(proposal), changes);
    }

    /** Stands for an endorsement by Org2's peer. The transaction gets another ID than its proposal, so neither peer finds its private data. */
    Endorsed endorseElsewhere(List<Change> changes) {
        Proposal proposal = proposal(changes.stream().map(Change::request).toList());
        return sign(RelayChaincode.NAME, Sha256.of(nonce(proposal)), simulate(proposal), changes);
    }

    private Proposal proposal(List<ChaincodeMessage> requests) {
        return client.proposal(id.name(), RelayChaincode.NAME, RelayChaincode.input(requests), Map.of());
    }

    private TxReadWriteSet simulate(Proposal proposal) {
        SignedProposal signed = client.sign(proposal);
        List<TxReadWriteSet> results = peers.stream().map(peer -> peer.propose(signed)).toList().stream()
                .map(response -> results(response.join()))
                .toList();
        assertThat(results.get(1)).as("the subject's read-write set").isEqualTo(results.get(0));
        return results.get(0);
    }

    private static ByteString nonce(Proposal proposal) {
        Header header = Invocation.parse(proposal.getHeader(), Header.parser());
        return Invocation.parse(header.getSignatureHeader(), SignatureHeader.parser())
                .getNonce();
    }

    private Endorsed sign(String chaincode, ByteString nonce, TxReadWriteSet results, List<Change> changes) {
        TransactionDraft draft = new TransactionDraft(id, chaincode, client.identity(), nonce, results);
        draft.channelHeader().setTimestamp(ClaimedTime.toMessage(Instant.now()));
        return new Endorsed(draft.channelHeader().getTxId(), draft.endorsedBy(endorsers), changes);
    }

    private static TxReadWriteSet results(ProposalResponse response) {
        ByteString action = Invocation.parse(response.getPayload(), ProposalResponsePayload.parser())
                .getExtension();
        return Invocation.parse(
                Invocation.parse(action, ChaincodeAction.parser()).getResults(), TxReadWriteSet.parser());
    }

    /** Has the chaincode send requests to one peer, and returns the responses. */
    CompletableFuture<List<ChaincodeMessage>> query(Peer peer, List<ChaincodeMessage> requests) {
        return peer.propose(client.sign(proposal(requests)))
                .thenApply(response ->
                        RelayChaincode.messages(response.getResponse().getPayload()));
    }

    /** Makes the next block, and does not wait for the peers. */
    void order(List<Endorsed> transactions) {
        Height place = Height.ofBlock(height());
        for (Endorsed transaction : transactions) {
            journal.accept("  " + place + " " + (transaction.changes().isEmpty() ? LIFECYCLE : transaction.changes()));
            ordered.put(place, transaction);
            places.put(transaction.id(), place);
            place = place.next();
        }
        orderer.order(transactions.stream()
                .map(transaction -> transaction.envelope().toByteString())
                .toList());
    }

    void awaitCommits() {
        peers.forEach(peer -> peer.deliver(id, height() - 1, height() - 1));
    }

    Height placeOf(String transactionId) {
        return Objects.requireNonNull(places.get(transactionId), transactionId);
    }

    /** Returns the transaction that has put a value, and all later ones that have changed its key. */
    List<Height> changesSince(String collection, String key, String value) {
        List<Height> found = new ArrayList<>();
        ordered.forEach((place, transaction) -> transaction.changes().stream()
                .filter(change -> change.collection().equals(collection)
                        && change.key().equals(key)
                        && (!found.isEmpty() || change.value().equals(value)))
                .forEach(change -> found.add(place)));
        return found;
    }
}
