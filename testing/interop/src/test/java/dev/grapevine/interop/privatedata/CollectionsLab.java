package dev.grapevine.interop.privatedata;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.StateClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.Command;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.GoPeer;
import dev.grapevine.interop.lab.GrapevineNode;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.privatedata.TransactionSets;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.node.Await;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.admin.MissingCollection;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Network;
import org.hyperledger.fabric.client.SubmittedTransaction;
import org.hyperledger.fabric.client.Transaction;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;

/**
 * A lab in which Go peers run a chaincode with collections, beside our node. {@code both} is of both organisations and pushed to one peer,
 * {@code quiet} and {@code moving} are pushed to nobody, {@code short} lives for three blocks, {@code lonely} is of Org1 and pushed to nobody.
 */
final class CollectionsLab implements AutoCloseable {
    static final Duration SOON = Duration.ofMinutes(2);
    static final String CHAINCODE = "private";
    static final String ORG1 = "'Org1MSP.member'";
    static final String ORG2 = "'Org2MSP.member'";
    private static final String BOTH = ORG1 + ", " + ORG2;

    final FabricNetwork network;
    final GrapevineNode node;
    private final SampleChaincode chaincode;
    private int sequence;

    CollectionsLab(String name) {
        network = FabricNetwork.start(
                name,
                Map.of(
                        "CORE_PEER_GOSSIP_PVTDATA_PULLRETRYTHRESHOLD", System.getProperty("privdata.patience", "10s"),
                        "CORE_PEER_GOSSIP_PVTDATA_RECONCILESLEEPINTERVAL", "3s",
                        "CORE_LEDGER_PVTDATASTORE_DEPRIORITIZEDDATARECONCILERINTERVAL", "6s",
                        "CORE_LEDGER_PVTDATASTORE_PURGEDKEYAUDITLOGGING", "false"));
        node = network.joinGrapevine();
        chaincode = SampleChaincode.install(network, network.goPeers());
        define(ORG2);
    }

    /** Defines the collections, with these members of {@code moving}. */
    void define(String moving) {
        chaincode.defineWithCollections(
                CHAINCODE,
                ++sequence,
                network.peer0().address(),
                "["
                        + String.join(
                                ",",
                                collection("both", BOTH, 1, 0),
                                collection("quiet", BOTH, 0, 0),
                                collection("short", BOTH, 3, 3),
                                collection("lonely", ORG1, 0, 0),
                                collection("moving", moving, 0, 0))
                        + "]");
        FabricNetwork.awaitHeight(SOON, network.peer0().height(), network.goPeers());
    }

    private static String collection(String name, String members, int copies, int blocksToLive) {
        return """
            {"name": "%s", "policy": "OR(%s)", "requiredPeerCount": 0, "maxPeerCount": %d, "blockToLive": %d}
            """.formatted(name, members, copies, blocksToLive);
    }

    /** Has an organisation endorse a call: function, collection, key, and how often the value is repeated.
     * The value of a key is "value of KEY". Waits for a peer that has just started. */
    static Transaction endorse(Network channel, String organisation, String... call) {
        List<Transaction> endorsed = new ArrayList<>();
        List<GatewayException> refusals = new ArrayList<>();
        try {
            Await.until(SOON, "an endorsement", () -> {
                try {
                    return endorsed.add(channel.getContract(CHAINCODE)
                            .newProposal(call[0])
                            .addArguments(call[1], call[3])
                            .putTransient("key", call[2])
                            .putTransient("value", "value of " + call[2])
                            .setEndorsingOrganizations(organisation)
                            .build()
                            .endorse());
                } catch (GatewayException e) {
                    return !refusals.add(e);
                }
            });
        } catch (AssertionError e) {
            throw new AssertionError("no endorsement", refusals.get(refusals.size() - 1));
        }
        return endorsed.get(0);
    }

    /** Has a Go peer endorse calls, and waits until it has committed them. */
    void call(GoPeer endorser, Stream<String[]> calls) {
        try (GatewayConnection connection = GatewayConnection.forLoad(endorser)) {
            for (SubmittedTransaction transaction : submit(connection, endorser, calls)) {
                assertThat(transaction.getStatus().isSuccessful()).isTrue();
            }
        } catch (GatewayException e) {
            throw new AssertionError(e);
        }
    }

    /** Has a Go peer endorse calls, and kills that peer while the last of them wait for their block. */
    void callAndKill(GoPeer endorser, Stream<String[]> calls) {
        try (GatewayConnection connection = GatewayConnection.forLoad(endorser)) {
            submit(connection, endorser, calls);
            endorser.kill();
        } catch (GatewayException e) {
            throw new AssertionError(e);
        }
    }

    private static List<SubmittedTransaction> submit(
            GatewayConnection connection, GoPeer endorser, Stream<String[]> calls) throws GatewayException {
        List<SubmittedTransaction> submitted = new ArrayList<>();
        for (String[] call : calls.toList()) {
            submitted.add(endorse(
                            connection.network(),
                            endorser.organisation().mspId().name(),
                            call)
                    .submitAsync());
        }
        return submitted;
    }

    void write(GoPeer endorser, String collection, String... keys) {
        call(endorser, Stream.of(keys).map(key -> new String[] {"hide", collection, key, "1"}));
    }

    void purge(GoPeer endorser, String collection, String key) {
        call(endorser, Stream.<String[]>of(new String[] {"purge", collection, key, "1"}));
    }

    /** The value of a key on our node, as a member's client reads it; empty if there is none or the node lacks it. */
    String read(String collection, String key) {
        try (Connection connection = node.organisation().connect(node.address(), node.organisation())) {
            return new StateClient(connection, FabricNetwork.CHANNEL, CHAINCODE)
                    .getPrivate(collection, key)
                    .map(found -> found.getValue().toStringUtf8())
                    .orElse("");
        } catch (CommandFailure e) {
            return "";
        }
    }

    long missing() {
        try (Connection connection = node.organisation().connect(node.address(), node.organisation())) {
            return new AdminClient(connection)
                    .privateData(FabricNetwork.CHANNEL, false, 0).getCollectionsList().stream()
                            .mapToLong(MissingCollection::getSets)
                            .sum();
        }
    }

    /** The hashes of the sets of valid transactions that a peer delivers to its administrator, by place and collection. */
    static Map<String, String> delivered(LabPeer peer, long first, long height) {
        Map<String, String> sets = new TreeMap<>();
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        try (Connection connection = peer.organisation().connect(peer.address(), peer.organisation())) {
            SeekInfo.Builder seek = SeekInfo.newBuilder();
            seek.getStartBuilder().getSpecifiedBuilder().setNumber(first);
            seek.getStopBuilder().getSpecifiedBuilder().setNumber(height - 1);
            DeliverGrpc.newStub(connection.channel())
                    .deliverWithPrivateData(new StreamObserver<>() {
                        @Override
                        public void onNext(DeliverResponse response) {
                            if (response.hasStatus()) {
                                end.complete(response.getStatusValue() == 200);
                            } else {
                                add(response.getBlockAndPrivateData(), sets);
                            }
                        }

                        @Override
                        public void onError(Throwable failure) {
                            end.completeExceptionally(failure);
                        }

                        @Override
                        public void onCompleted() {
                            end.complete(false);
                        }
                    })
                    .onNext(connection.envelope(
                            HeaderType.DELIVER_SEEK_INFO,
                            FabricNetwork.CHANNEL,
                            seek.build().toByteString()));
            assertThat(end.orTimeout(SOON.toSeconds(), TimeUnit.SECONDS).join())
                    .as("%s delivers", peer)
                    .isTrue();
        }
        return sets;
    }

    private static void add(BlockAndPrivateData block, Map<String, String> sets) {
        ByteString codes = ClaimedVerdict.of(block.getBlock()).codes();
        block.getPrivateDataMapMap().forEach((position, all) -> {
            if (codes.byteAt(position.intValue()) == 0) {
                TransactionSets.split(new Height(block.getBlock().getHeader().getNumber(), position), all)
                        .forEach((id, set) -> sets.put(
                                id.place() + " " + id.collection(), set.size() + " bytes " + Hex.of(Sha256.of(set))));
            }
        });
    }

    /** Waits until our node lacks nothing, and it and a Go peer of its organisation deliver the same private data. */
    Map<String, String> awaitEqual(GoPeer other) {
        long height = Math.max(other.height(), node.height());
        FabricNetwork.awaitHeight(SOON, height, List.of(other, node));
        try {
            Await.until(
                    SOON,
                    "equal private data",
                    () -> missing() == 0 && delivered(node, 0, height).equals(delivered(other, 0, height)));
        } catch (AssertionError e) {
            assertThat(delivered(node, 0, height)).isEqualTo(delivered(other, 0, height));
            throw e;
        }
        return delivered(node, 0, height);
    }

    /** Runs Fabric's {@code peer} command, which must succeed. */
    String command(LabPeer peer, String... arguments) {
        Command.Result result = network.peerCommand(peer, arguments);
        assertThat(result.exit()).as(result.errors()).isZero();
        return result.output();
    }

    @Override
    public void close() {
        chaincode.close();
        network.close();
    }
}
