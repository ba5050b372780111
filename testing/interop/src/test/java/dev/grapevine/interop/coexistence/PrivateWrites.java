package dev.grapevine.interop.coexistence;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.interop.chaincode.SampleChaincode;
import dev.grapevine.interop.lab.FabricNetwork;
import dev.grapevine.interop.lab.LabPeer;
import dev.grapevine.interop.lab.OrderingService;
import dev.grapevine.node.Await;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.Response;

/** The workload. Each transaction writes a new private value for both organisations, and gets a block of its own. */
final class PrivateWrites {
    private static final String CHAINCODE = "private";
    private static final Duration ORDERING_LIMIT = Duration.ofSeconds(90);
    private static final long READ_SECONDS = 30;

    private final Peers peers;
    private final NavigableMap<Long, String> keysByHeight = new TreeMap<>();

    PrivateWrites(Peers peers) {
        this.peers = peers;
    }

    void define(SampleChaincode chaincode) {
        chaincode.defineWithPrivateData(CHAINCODE, 0, peers.at(Seat.PEER0).address());
    }

    /** Orders a block that needs no chaincode. */
    void orderFiller() {
        order(connection ->
                OrderingService.filler(connection, FabricNetwork.CHANNEL, ByteString.copyFromUtf8("filler")));
    }

    /** Has a peer's gateway endorse the next value, and returns when it is ordered. */
    void write(Seat gateway) {
        String key = "key" + keysByHeight.size();
        List<Envelope> endorsed = new ArrayList<>();
        peers.eventually(() -> endorsed.add(endorse(gateway, key)));
        order(connection -> endorsed.get(0));
        keysByHeight.put(peers.orderedHeight(), key);
    }

    private Envelope endorse(Seat gateway, String key) {
        GatewayClient.Call call = new GatewayClient.Call(
                CHAINCODE,
                call("hide", "shared", "1").input(),
                Map.of("key", ByteString.copyFromUtf8(key), "value", ByteString.copyFromUtf8(valueOf(key))));
        try (Connection connection = connect(gateway)) {
            return new GatewayClient(connection, FabricNetwork.CHANNEL)
                    .endorse(call, List.of(connection.mspId()))
                    .envelope();
        } catch (CommandFailure e) {
            throw new Violation(Outcome.Ending.NOT_ENDORSED, gateway + ": " + e.getMessage());
        }
    }

    /** Submits directly, because a gateway has a backoff of its own after an outage. */
    private void order(Function<Connection, Envelope> transaction) {
        OrderingService ordering = peers.network.ordering();
        long before = peers.orderedHeight();
        Await.success("a submission to the orderers", () -> {
            try (Connection connection = ordering.connect(ordering.entrance());
                    OrdererClient client = new OrdererClient(connection)) {
                client.submit(transaction.apply(connection));
                client.finish();
            }
        });
        Await.until(ORDERING_LIMIT, "the orderers make a block", () -> {
            Await.pause(Duration.ofMillis(1100));
            return peers.orderedHeight() > before;
        });
    }

    /** Waits until a peer has the values of all blocks below a height. */
    void awaitValues(Seat seat, long height) {
        Map<String, String> written = keysByHeight.headMap(height, true).values().stream()
                .collect(Collectors.toMap(key -> key, PrivateWrites::valueOf));
        try (Connection connection = connect(seat)) {
            peers.eventually(() -> Checks.holdsValues(seat, written, key -> read(connection, key)));
        }
    }

    /** Returns the value or the error. It calls the endorser, because a gateway may pass a query to another peer. */
    private static String read(Connection connection, String key) {
        try {
            Response response = EndorserGrpc.newBlockingStub(connection.channel())
                    .withDeadlineAfter(READ_SECONDS, TimeUnit.SECONDS)
                    .processProposal(new GatewayClient(connection, FabricNetwork.CHANNEL)
                            .propose(call("recall", key))
                            .signed())
                    .getResponse();
            return response.getPayload().toStringUtf8() + response.getMessage();
        } catch (StatusRuntimeException e) {
            return e.toString();
        }
    }

    private static GatewayClient.Call call(String... words) {
        return GatewayClient.Call.of(CHAINCODE, List.of(words));
    }

    private static String valueOf(String key) {
        return "value of " + key;
    }

    private Connection connect(Seat seat) {
        LabPeer peer = peers.at(seat);
        return peer.organisation().connect(peer.address(), peer.organisation());
    }
}
