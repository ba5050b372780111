package dev.grapevine.laboratory.bench.features;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.Peer;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * A running peer with an administrator's connection to it. The calls of {@link FeatureScript} fail unless they cover all their keys.
 *
 * @param started the {@link System#nanoTime} of the peer's start
 */
record Client(Peer peer, Connection connection, long started) implements AutoCloseable {
    /** The arguments of one call. */
    record Call(String function, String collection, int first, int keys, int bytes) {
        Call(String function, String collection, int first, int keys) {
            this(function, collection, first, keys, FeatureScript.VALUE_BYTES);
        }

        private GatewayClient.Call forGateway() {
            List<String> words = Stream.of(function, collection, first, keys, bytes)
                    .map(String::valueOf)
                    .toList();
            return GatewayClient.Call.of(LoadChaincode.NAME, words);
        }
    }

    ProcessHandle handle() {
        return peer.process().handle();
    }

    /** Repeats a call until it succeeds. Each attempt costs the peer CPU time, so they are some time apart. */
    void awaitSuccess(String failure, Runnable call) {
        Await.success(failure, Await.LOOK, peer::requireAlive, call);
    }

    Cost costSoFar() {
        return Cost.ofStart(handle(), started);
    }

    PeerClient system() {
        return new PeerClient(connection);
    }

    long height(Chain chain) {
        return system().info(chain.channel()).getHeight();
    }

    GatewayClient gateway(Chain chain) {
        return new GatewayClient(connection, chain.channel());
    }

    /** Evaluates a call, and returns the number of values that it has found. */
    long count(Chain chain, Call call) {
        return Long.parseLong(gateway(chain).evaluate(call.forGateway()).toStringUtf8());
    }

    void evaluate(Chain chain, Call call) {
        Row.expect(call.keys(), count(chain, call));
    }

    GatewayClient.Endorsed endorse(Chain chain, Call call) {
        GatewayClient.Endorsed endorsed = gateway(chain).endorse(call.forGateway(), List.of());
        Row.expect(call.keys(), Long.parseLong(endorsed.result().toStringUtf8()));
        return endorsed;
    }

    /** Waits until the peer has committed a transaction as valid, and returns the number of its block. */
    long awaitCommit(Chain chain, String transaction) {
        CommitStatusResponse status = gateway(chain).status(transaction);
        Row.expect(status.getResult() == TxValidationCode.VALID, "a transaction has the code " + status.getResult());
        return status.getBlockNumber();
    }

    @Override
    public void close() {
        connection.close();
        peer.close();
    }
}
