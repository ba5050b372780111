package dev.grapevine.laboratory.bench.features;

import static dev.grapevine.chaincode.script.Invocation.PUBLIC;
import static dev.grapevine.laboratory.bench.rig.LoadChaincode.COLLECTION;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient.Endorsed;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.laboratory.bench.features.Client.Call;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.EventStream;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import io.grpc.Status;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;

/** The rows that move blocks: Deliver, commits, listeners and gossip. */
final class BlockRows {
    private static final Call ONE_WRITE = new Call("put", PUBLIC, 0, 1);
    private static final int GOSSIP_BYTES = 100_000;
    private static final Duration GOSSIP_PAUSE = Duration.ofMillis(100);

    /** Opens a stream at a block, and passes on the number of each block that arrives. */
    private interface Listening {
        EventStream<?> open(Connection connection, Chain chain, long first, Consumer<Long> arrivals);
    }

    /** The numbers of the blocks that any of some streams has brought. */
    private record Arrivals(BlockingQueue<Long> numbers) {
        Arrivals() {
            this(new LinkedBlockingQueue<>());
        }

        void expect(long block, int times) {
            for (int time = 0; time < times; time++) {
                try {
                    Long number = numbers.poll(1, TimeUnit.MINUTES);
                    if (number == null) {
                        throw new CommandFailure("block " + block + " has not arrived");
                    }
                    Row.expect(block, number);
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    throw new CommandFailure("interrupted", e);
                }
            }
        }
    }

    private BlockRows() {}

    static List<Row> of(Size size) {
        String small = size.of(Ledgers.SMALL_BLOCKS) + " small blocks";
        String large = size.of(Ledgers.LARGE_BLOCKS) + " blocks of 2 MB";
        int listeners = size.of(200);
        int writes = size.of(5000);
        Listening events = (connection, chain, first, arrivals) -> EventStream.ofEvents(
                connection,
                EventStream.eventsFrom(first),
                (stream, response) -> arrivals.accept(response.getBlockNumber()));
        return List.of(
                deliver("Deliver of " + small, Chain.SMALL_BLOCKS, size.of(Ledgers.SMALL_BLOCKS)),
                deliver("Deliver of " + large, Chain.LARGE_BLOCKS, size.of(Ledgers.LARGE_BLOCKS)),
                commit("commit of 1 write", size.of(60), ONE_WRITE),
                commit("commit of " + writes + " writes", size.of(8), new Call("batch", PUBLIC, 0, writes)),
                commit("commit of " + writes + " private writes", size.of(8), new Call("batch", COLLECTION, 0, writes)),
                new Row("commit of a full block", Row.Kind.OPERATION, size.of(16), BlockRows::fullBlock),
                new Row(
                        "commit of a purge of 1 of " + writes + " private keys",
                        Row.Kind.OPERATION,
                        size.of(6),
                        stand -> purge(stand, writes)),
                listeners(listeners + " listeners of blocks, 1 block", listeners, BlockRows::blocks),
                listeners(listeners + " listeners of chaincode events, 1 block", listeners, events),
                catchUp("catch-up of " + small, Chain.SMALL_BLOCKS),
                catchUp("catch-up of " + large, Chain.LARGE_BLOCKS),
                new Row("gossip of a block of 100 KB", Row.Kind.OPERATION, size.of(60), BlockRows::gossip),
                new Row("Endorse with a private push of 100 bytes", Row.Kind.OPERATION, 6, BlockRows::push));
    }

    private static Row deliver(String name, Chain chain, int blocks) {
        return Row.ofCalls(name, stand -> {
            Arrivals arrivals = new Arrivals();
            EventStream<?> stream = blocks(
                    stand.ledgers().withBlocks(chain).connection(), chain, Stand.FIRST_BLOCKS, arrivals.numbers()::add);
            LongStream.range(0, blocks).forEach(block -> arrivals.expect(Stand.FIRST_BLOCKS + block, 1));
            stream.end(Status.CANCELLED);
        });
    }

    private static Row commit(String name, int rounds, Call call) {
        return new Row(name, Row.Kind.OPERATION, rounds, stand -> commit(stand, call));
    }

    private static Cost commit(Stand stand, Call call) {
        Client peer = stand.ledgers().leaderIn(Chain.COMMITS);
        return stand.ledgers().timeCommit(List.of(peer), Chain.COMMITS, List.of(peer.endorse(Chain.COMMITS, call)));
    }

    private static Cost fullBlock(Stand stand) {
        Ledgers ledgers = stand.ledgers();
        List<Endorsed> transactions = IntStream.rangeClosed(1, Chain.FULL_BLOCK)
                .mapToObj(index -> ledgers.write(Chain.STATE, Ledgers.CHANGED_KEY + index, 1, key -> Ledgers.value()))
                .toList();
        return ledgers.timeCommit(List.of(ledgers.leaderIn(Chain.STATE)), Chain.STATE, transactions);
    }

    /** Each round purges a key of a write set of its own. */
    private static Cost purge(Stand stand, int writes) {
        Client peer = stand.ledgers().leaderIn(Chain.COMMITS);
        int first = Math.toIntExact(peer.height(Chain.COMMITS) * writes);
        Call writing = new Call("batch", COLLECTION, first, writes);
        stand.ledgers().commit(peer, Chain.COMMITS, Stream.of(peer.endorse(Chain.COMMITS, writing)));
        Cost cost = commit(stand, new Call("purge", COLLECTION, first, 1));
        Row.expect(writes - 1L, peer.count(Chain.COMMITS, new Call("range", COLLECTION, first, writes)));
        return cost;
    }

    private static Row listeners(String name, int count, Listening listening) {
        return new Row(name, Row.Kind.OPERATION, 2, stand -> {
            Client peer = stand.ledgers().leaderIn(Chain.COMMITS);
            long first = stand.ledgers().commit(peer, Chain.COMMITS, Stream.of(peer.endorse(Chain.COMMITS, ONE_WRITE)));
            List<Endorsed> transactions = Stream.generate(() -> peer.endorse(Chain.COMMITS, ONE_WRITE))
                    .limit(stand.size().of(20))
                    .toList();
            try (Connection connection = peer.peer().client()) {
                Arrivals arrivals = new Arrivals();
                for (int stream = 0; stream < count; stream++) {
                    listening.open(connection, Chain.COMMITS, first, arrivals.numbers()::add);
                }
                arrivals.expect(first, count);
                return Cost.of(List.of(peer.handle()), () -> {
                    for (Endorsed transaction : transactions) {
                        arrivals.expect(stand.ledgers().commit(peer, Chain.COMMITS, Stream.of(transaction)), count);
                    }
                    return transactions.size();
                });
            }
        });
    }

    private static EventStream<?> blocks(Connection connection, Chain chain, long first, Consumer<Long> arrivals) {
        return EventStream.ofBlocks(
                connection,
                DeliverGrpc.getDeliverMethod(),
                chain.id(),
                first,
                response -> arrivals.accept(response.getBlock().getHeader().getNumber()));
    }

    private static Row catchUp(String name, Chain chain) {
        return new Row(name, Row.Kind.OPERATION, 1, stand -> {
            List<ProcessHandle> both = List.of(
                    stand.ledgers().withBlocks(chain).handle(), stand.follower().handle());
            return Cost.ofOne(both, () -> stand.ledgers().followerIn(chain));
        });
    }

    /** Returns the leader and the follower, once the leader can push private data to it. */
    private static List<Client> siblings(Stand stand) {
        Ledgers ledgers = stand.ledgers();
        Client leader = ledgers.leaderIn(Chain.GOSSIP);
        ledgers.once("siblings", () -> {
            ledgers.commit(leader, Chain.GOSSIP, Stream.of(leader.endorse(Chain.GOSSIP, ONE_WRITE)));
            ledgers.followerIn(Chain.GOSSIP);
            leader.awaitSuccess("the leader cannot push to the follower", () -> push(leader));
        });
        return List.of(leader, stand.follower());
    }

    private static Cost gossip(Stand stand) {
        List<Client> peers = siblings(stand);
        Endorsed transaction = stand.ledgers().write(Chain.GOSSIP, 0, 1, key -> ValidChains.newValue(GOSSIP_BYTES));
        Await.elapse(GOSSIP_PAUSE);
        return stand.ledgers().timeCommit(peers, Chain.GOSSIP, List.of(transaction));
    }

    private static Cost push(Stand stand) {
        List<Client> peers = siblings(stand);
        return Cost.ofMany(
                peers.stream().map(Client::handle).toList(), stand.size().round(), () -> push(peers.getFirst()));
    }

    /** The endorsement fails unless the follower has acknowledged the private data. */
    private static void push(Client leader) {
        leader.endorse(Chain.GOSSIP, new Call("put", COLLECTION, 0, 1));
    }
}
