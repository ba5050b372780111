package dev.grapevine.laboratory.bench.features;

import static dev.grapevine.chaincode.script.Invocation.PUBLIC;
import static dev.grapevine.laboratory.bench.rig.LoadChaincode.COLLECTION;

import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.features.Client.Call;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The rows of requests that change nothing: chaincode calls, queries of the system chaincodes, discovery and the operations endpoint. */
final class CallRows {
    private static final int FEW = 10;

    /** The peer with rich queries has no warm-up, so it gets more rounds. */
    private static final int ROUNDS_OF_RICH_QUERIES = 6;

    private CallRows() {}

    static List<Row> of(Size size) {
        int many = size.of(1000);
        int keys = size.of(Ledgers.KEYS);
        int changes = size.of(Ledgers.CHANGES);
        List<Row> rows = new ArrayList<>(List.of(
                evaluate("Evaluate, 1 read", Ledgers::withKeys, new Call("get", PUBLIC, 0, 1)),
                evaluate("Evaluate, " + many + " reads", Ledgers::withKeys, new Call("get", PUBLIC, 0, many)),
                evaluate("Evaluate, 1 private read", Ledgers::withPrivateKeys, new Call("get", COLLECTION, 0, 1)),
                endorse("Endorse, 1 write", new Call("put", PUBLIC, 0, 1)),
                endorse("Endorse, " + many + " writes", new Call("put", PUBLIC, 0, many)),
                endorse("Endorse, a write of 1 MB", new Call("put", PUBLIC, 0, 1, 1_000_000)),
                endorse("Endorse, 1 private write", new Call("put", COLLECTION, 0, 1))));
        for (int count : List.of(FEW, keys)) {
            int first = (keys - count) / 2;
            rows.add(evaluate(
                    "public range of " + count + " keys", Ledgers::withKeys, new Call("range", PUBLIC, first, count)));
            rows.add(evaluate(
                    "private range of " + count + " keys",
                    Ledgers::withPrivateKeys,
                    new Call("range", COLLECTION, first, count)));
        }
        rows.addAll(List.of(
                evaluate(
                        "history of " + changes + " changes",
                        Ledgers::withHistory,
                        new Call("history", PUBLIC, Ledgers.CHANGED_KEY, changes)),
                Row.ofCalls("qscc GetTransactionByID in a full block", CallRows::transaction),
                Row.ofCalls("qscc GetBlockByNumber of a small block", CallRows::block),
                Row.ofCalls("qscc GetChainInfo after a block of 2 MB", CallRows::chainInfo),
                Row.ofCalls("discovery of peers", CallRows::discover),
                Row.ofCalls("/healthz", stand -> get(stand, "/healthz", "OK")),
                Row.ofCalls("/metrics", stand -> get(stand, "/metrics", "ledger_blockchain_height{"))));
        for (int documents : List.of(size.of(1000), keys)) {
            rows.add(richQuery("with an index", "serial", documents));
            rows.add(richQuery("without an index", "copy", documents));
        }
        return rows;
    }

    private static Row evaluate(String name, Function<Ledgers, Client> content, Call call) {
        return Row.ofCalls(name, stand -> content.apply(stand.ledgers()).evaluate(Chain.STATE, call));
    }

    private static Row endorse(String name, Call call) {
        return Row.ofCalls(name, stand -> stand.ledgers().leaderIn(Chain.STATE).endorse(Chain.STATE, call));
    }

    private static void transaction(Stand stand) {
        Client peer = stand.ledgers().withHistory();
        String id = stand.ledgers().newest(Chain.STATE);
        Row.expect(peer.system().validTransaction(Chain.STATE.channel(), id).isPresent(), "the transaction is missing");
    }

    private static void block(Stand stand) {
        Client peer = stand.ledgers().withBlocks(Chain.SMALL_BLOCKS);
        Row.expect(
                FEW,
                peer.system()
                        .block(Chain.SMALL_BLOCKS.channel(), FEW)
                        .getHeader()
                        .getNumber());
    }

    private static void chainInfo(Stand stand) {
        Row.expect(
                Stand.FIRST_BLOCKS + stand.size().of(Ledgers.LARGE_BLOCKS),
                stand.ledgers().withBlocks(Chain.LARGE_BLOCKS).height(Chain.LARGE_BLOCKS));
    }

    private static void discover(Stand stand) {
        Client peer = stand.ledgers().leaderIn(Chain.STATE);
        Row.expect(
                1,
                new DiscoveryClient(peer.connection())
                        .peers(Chain.STATE.channel())
                        .getPeersByOrgOrThrow(peer.connection().mspId())
                        .getPeersCount());
    }

    /** The JDK keeps the connection open between the requests. */
    private static void get(Stand stand, String route, String expected) {
        int port = stand.ledgers().leaderIn(Chain.STATE).peer().place().operationsPort();
        URI address = URI.create("http://127.0.0.1:" + port + route);
        try (InputStream body = address.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            Row.expect(
                    new String(body.readAllBytes(), StandardCharsets.UTF_8).contains(expected),
                    "the response lacks '" + expected + "'");
        } catch (IOException e) {
            throw new CommandFailure("cannot get " + address, e);
        }
    }

    private static Row richQuery(String how, String field, int documents) {
        Call call = new Call(field, PUBLIC, (documents - FEW) / 2, FEW);
        String name = "rich query " + how + ", " + FEW + " of " + documents + " documents";
        return new Row(name, Row.Kind.OPERATION, ROUNDS_OF_RICH_QUERIES, stand -> {
                    Client peer = stand.ledgers().withDocuments(documents);
                    return Cost.ofMany(
                            List.of(peer.handle()), stand.size().round(), () -> peer.evaluate(Chain.DOCUMENTS, call));
                })
                .withoutGo();
    }
}
