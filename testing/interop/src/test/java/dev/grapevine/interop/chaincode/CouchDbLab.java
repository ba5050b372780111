package dev.grapevine.interop.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.interop.lab.CouchDb;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.node.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.peer.ChaincodeActionPayload;
import org.hyperledger.fabric.protos.peer.ChaincodeEndorsedAction;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Proposal;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.Transaction;
import org.hyperledger.fabric.protos.peer.TransactionAction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** A Go peer with a CouchDB and a Grapevine peer of Org1, with the same configuration. Each reads its blocks from the orderer. */
final class CouchDbLab implements AutoCloseable {
    static final String COLLECTION = "secrets";
    static final Duration LIMIT = Duration.ofMinutes(30);

    final FabricNetwork network;
    final CouchDb couchDb;
    final LabPeer ours;
    final LabPeer theirs;
    final SigningIdentity user;

    private final Map<LabPeer, Connection> connections = new HashMap<>();

    CouchDbLab(String name) throws IOException {
        assumeTrue(CouchDb.release().isPresent(), CouchDb.MISSING);
        network = FabricNetwork.start(
                name,
                Map.of(
                        "CORE_PEER_GOSSIP_USELEADERELECTION", "false",
                        "CORE_PEER_GOSSIP_ORGLEADER", "true",
                        "CORE_PEER_GOSSIP_STATE_ENABLED", "false",
                        "CORE_PEER_DELIVERYCLIENT_BLOCKGOSSIPENABLED", "false",
                        "CORE_CHAINCODE_EXECUTETIMEOUT", "5m"));
        network.peer1().stop();
        network.peer0().wipe();
        couchDb = new CouchDb(network.folder());
        theirs = network.peer0();
        theirs.start(couchDb.variables());
        ours = network.joinGrapevine(couchDb.variables());
        user = ours.organisation().identity(ours.organisation().user("User1").resolve("msp"));
        for (LabPeer peer : List.of(ours, theirs)) {
            connections.put(peer, peer.organisation().connectAs("User1", peer));
        }
    }

    /** Writes a {@code META-INF} directory with these indexes for the public keys and for the collection. */
    Path indexes(List<String> definitions) throws IOException {
        Path metaInf = network.folder().resolve("META-INF");
        for (String place : List.of("indexes", "collections/" + COLLECTION + "/indexes")) {
            Path directory =
                    Files.createDirectories(metaInf.resolve("statedb/couchdb").resolve(place));
            for (String definition : definitions) {
                Files.writeString(
                        directory.resolve(definitions.indexOf(definition) + ".json"), definition.replace('\'', '"'));
            }
        }
        return metaInf;
    }

    /** Defines a chaincode that any peer of Org1 can endorse, installs it on both peers, and returns its package id. */
    String deploy(String name, int port, Path metaInf) throws IOException {
        Path collections = Files.writeString(
                network.folder().resolve("collections.json"),
                "[{\"name\": \"" + COLLECTION + "\", \"policy\": \"OR('Org1MSP.member')\"}]");
        List<String> definition = List.of(
                "-n",
                name,
                "--address=127.0.0.1:" + port,
                "--policy=OR('Org1MSP.peer')",
                "--collections=" + collections,
                "--indexes=" + metaInf);
        LabPeer other = network.peer0OfOrg2();
        String deployed = network.chaincodeCommand(
                ours,
                "deploy",
                FabricNetwork.CHANNEL,
                Stream.concat(definition.stream(), Stream.of("--install-on=" + theirs.address(), "--json"))
                        .toList());
        FabricNetwork.awaitHeight(LIMIT, ours.height(), List.of(theirs, other));
        Await.until(LIMIT, "Org2 sees Org1", () -> other.members().containsPeersByOrg("Org1MSP"));
        network.chaincodeCommand(other, "deploy", FabricNetwork.CHANNEL, definition);
        FabricNetwork.awaitHeight(LIMIT, other.height(), List.of(ours, theirs));
        return new ObjectMapper()
                .readTree(deployed.substring(deployed.lastIndexOf('\n') + 1))
                .path("package_id")
                .asText();
    }

    private GatewayClient gateway(LabPeer peer) {
        return new GatewayClient(connections.get(peer), FabricNetwork.CHANNEL);
    }

    GatewayClient.Proposed propose(String chaincode, String function, List<String> arguments) {
        return gateway(ours)
                .propose(GatewayClient.Call.of(
                        chaincode,
                        Stream.concat(Stream.of(function), arguments.stream()).toList()));
    }

    ProposalResponse endorse(LabPeer peer, GatewayClient.Proposed proposed) {
        ProposalResponse response =
                EndorserGrpc.newBlockingStub(connections.get(peer).channel()).processProposal(proposed.signed());
        assertThat(response.getResponse().getStatus())
                .as("%s: %s", peer, response.getResponse().getMessage())
                .isEqualTo(200);
        return response;
    }

    /** Has both peers endorse a proposal, and demands that they sign the same bytes. */
    ProposalResponse endorseAlike(GatewayClient.Proposed proposed, List<String> arguments) {
        ProposalResponse own = endorse(ours, proposed);
        ProposalResponse other = endorse(theirs, proposed);
        List<String> ownLines =
                own.getResponse().getPayload().toStringUtf8().lines().toList();
        List<String> otherLines =
                other.getResponse().getPayload().toStringUtf8().lines().toList();
        for (int line = 0; line < Math.min(arguments.size(), Math.min(ownLines.size(), otherLines.size())); line++) {
            assertThat(ownLines.get(line)).as(arguments.get(line)).isEqualTo(otherLines.get(line));
        }
        assertThat(own.getPayload().equals(other.getPayload()))
                .as("equal payloads for %s", arguments)
                .isTrue();
        return own;
    }

    /** The transaction of a proposal with one endorsement. */
    Envelope transaction(GatewayClient.Proposed proposed, ProposalResponse response)
            throws InvalidProtocolBufferException {
        Proposal proposal = Proposal.parseFrom(proposed.signed().getProposalBytes());
        Header header = Header.parseFrom(proposal.getHeader());
        ChaincodeActionPayload action = ChaincodeActionPayload.newBuilder()
                .setChaincodeProposalPayload(proposal.getPayload())
                .setAction(ChaincodeEndorsedAction.newBuilder()
                        .setProposalResponsePayload(response.getPayload())
                        .addEndorsements(response.getEndorsement()))
                .build();
        Transaction transaction = Transaction.newBuilder()
                .addActions(TransactionAction.newBuilder()
                        .setHeader(header.getSignatureHeader())
                        .setPayload(action.toByteString()))
                .build();
        return user.envelope(header, transaction.toByteString());
    }

    /** Has both peers endorse a transaction alike and commit it as valid. */
    void submit(String chaincode, String function, List<String> arguments) throws InvalidProtocolBufferException {
        GatewayClient.Proposed proposed = propose(chaincode, function, arguments);
        gateway(ours)
                .commit(new GatewayClient.Endorsed(
                        proposed.id(), transaction(proposed, endorseAlike(proposed, arguments))));
        assertThat(gateway(theirs).status(proposed.id()).getResult()).isEqualTo(TxValidationCode.VALID);
    }

    /** Has both peers answer alike, and returns the result. */
    String evaluate(String chaincode, String function, List<String> arguments) {
        return endorseAlike(propose(chaincode, function, arguments), arguments)
                .getResponse()
                .getPayload()
                .toStringUtf8();
    }

    void assertEqualCommitHashes() {
        long last = ours.height() - 1;
        assertThat(ClaimedVerdict.of(ours.block(last)).commitHash())
                .isNotEmpty()
                .isEqualTo(ClaimedVerdict.of(theirs.block(last)).commitHash());
    }

    @Override
    public void close() {
        connections.values().forEach(Connection::close);
        network.close();
        couchDb.close();
    }
}
