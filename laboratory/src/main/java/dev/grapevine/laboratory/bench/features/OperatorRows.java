package dev.grapevine.laboratory.bench.features;

import static dev.grapevine.chaincode.script.Invocation.PUBLIC;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.SnapshotClient;
import dev.grapevine.laboratory.bench.features.Client.Call;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The rows of an operator's work: starts, joins, snapshots and a rebuild. */
final class OperatorRows {
    private static final Call ONE_READ = new Call("get", PUBLIC, 0, 1);
    private static final Duration QUICKLY = Duration.ofMillis(2);
    private static final Pattern WARM =
            Pattern.compile("Warm-up ended: .* reason=it (is complete|has used its CPU time)");

    private OperatorRows() {}

    /** Returns the rows that need a peer which has done nothing yet. */
    static List<Row> first(Size size, boolean warmUp) {
        int calls = size.of(1600);
        Row start = new Row("start without a channel", Row.Kind.START, 1, Stand::startCost);
        Row firstCalls = new Row("the first " + calls + " calls", Row.Kind.START, 1, stand -> firstCalls(stand, calls));
        return warmUp
                ? List.of(start, new Row("warm-up", Row.Kind.START, 1, OperatorRows::warmUp).withoutGo(), firstCalls)
                : List.of(start, firstCalls);
    }

    /** The last of these rows leaves the leader with many channels, whose idle work would count towards any later row. */
    static List<Row> last(Size size) {
        int keys = size.of(2000);
        int channels = size.of(100);
        return List.of(
                new Row("snapshot of " + keys + " keys", Row.Kind.OPERATION, 6, stand -> snapshot(stand, keys)),
                new Row(
                        "join from a snapshot of " + keys + " keys",
                        Row.Kind.OPERATION,
                        1,
                        stand -> joinFromSnapshot(stand, keys)),
                new Row("rebuild-dbs and the next start", Row.Kind.COMMAND, 1, OperatorRows::rebuild),
                new Row("restart with " + channels + " channels", Row.Kind.START, 1, stand -> restart(stand, channels)),
                new Row("joining a channel", Row.Kind.OPERATION, 1, stand -> join(stand, stand.leader(), channels)));
    }

    /** A warm-up that was skipped, or that has waited for a busy machine in vain, would look too cheap. */
    private static Cost warmUp(Stand stand) {
        Cost cost = stand.warmUpCost();
        Peer peer = stand.leader().peer();
        // The peer writes its log in the background.
        if (!Await.within(
                Duration.ofSeconds(5),
                Await.LOOK,
                () -> WARM.matcher(peer.process().lastWords()).find())) {
            throw peer.failure("has not completed its warm-up");
        }
        return cost;
    }

    private static Cost firstCalls(Stand stand, int calls) {
        Client peer = stand.ledgers().leaderIn(Chain.COMMITS);
        Call write = new Call("put", PUBLIC, 0, 1);
        stand.ledgers().commit(peer, Chain.COMMITS, Stream.of(peer.endorse(Chain.COMMITS, write)));
        return Cost.ofOne(List.of(peer.handle()), () -> {
            for (int pair = 0; pair < calls / 2; pair++) {
                peer.evaluate(Chain.COMMITS, ONE_READ);
                peer.endorse(Chain.COMMITS, write);
            }
        });
    }

    /** Each snapshot needs a new block, so each round writes the keys again. */
    private static Cost snapshot(Stand stand, int keys) {
        Ledgers ledgers = stand.ledgers();
        Client peer = ledgers.leaderIn(Chain.SNAPSHOTS);
        ledgers.commit(peer, Chain.SNAPSHOTS, ledgers.keys(Chain.SNAPSHOTS, 0, keys, key -> Ledgers.value()));
        Path snapshot = newestSnapshot(peer);
        return Cost.ofOne(List.of(peer.handle()), () -> {
            new SnapshotClient(peer.connection()).request(Chain.SNAPSHOTS.channel(), 0);
            Await.until("the snapshot is missing", QUICKLY, () -> Files.exists(snapshot.resolve("public_state.data")));
        });
    }

    private static Path newestSnapshot(Client peer) {
        return peer.peer()
                .directory()
                .resolve("snapshots/completed/" + Chain.SNAPSHOTS.channel() + "/" + (peer.height(Chain.SNAPSHOTS) - 1));
    }

    private static Cost joinFromSnapshot(Stand stand, int keys) {
        snapshot(stand, keys);
        Path snapshot = newestSnapshot(stand.leader());
        Client peer = stand.follower();
        Cost cost = Cost.ofOne(List.of(peer.handle()), () -> {
            peer.system().joinWithSnapshot(snapshot.toString());
            Await.until(
                    "the join has not ended", Await.LOOK, () -> !peer.system().isJoiningWithSnapshot());
        });
        Row.expect(stand.leader().height(Chain.SNAPSHOTS), peer.height(Chain.SNAPSHOTS));
        return cost;
    }

    /** The peer knows no other, so its gateway cannot pass the read on before its own state is rebuilt. */
    private static Cost rebuild(Stand stand) {
        Chain chain = Chain.REBUILT;
        int blocks = stand.size().of(Ledgers.SMALL_BLOCKS);
        List<String> command;
        try (Client peer = stand.start(Stand.Role.REBUILT)) {
            stand.deploy(peer, chain);
            stand.ledgers().commit(peer, chain, stand.ledgers().blocks(chain));
            command = CommandRows.line(stand, peer.peer().variables(), "peer node rebuild-dbs", "node rebuild-dbs");
        }
        Cost offline = Cost.ofCommand(command, "");
        try (Client peer = stand.start(Stand.Role.REBUILT)) {
            Call lastKey = new Call("get", PUBLIC, blocks - 1, 1);
            peer.awaitSuccess("the state is not rebuilt", () -> peer.evaluate(chain, lastKey));
            Cost cost = offline.plus(peer.costSoFar()).asOne();
            peer.evaluate(chain, new Call("range", PUBLIC, 0, blocks));
            return cost;
        }
    }

    private static Cost join(Stand stand, Client peer, int count) {
        Map<ChannelId, ByteString> channels = stand.emptyChannels(count);
        Cost cost = Cost.of(List.of(peer.handle()), () -> {
            channels.values().forEach(peer.system()::join);
            return count;
        });
        channels.keySet().forEach(channel -> requireOpen(peer, channel));
        return cost;
    }

    private static Cost restart(Stand stand, int count) {
        try (Client peer = stand.start(Stand.Role.RESTARTED)) {
            join(stand, peer, count);
        }
        List<ChannelId> channels = List.copyOf(stand.emptyChannels(count).keySet());
        try (Client peer = stand.start(Stand.Role.RESTARTED)) {
            peer.awaitSuccess("a channel is not open", () -> requireOpen(peer, channels.getLast()));
            Cost cost = peer.costSoFar();
            channels.forEach(channel -> requireOpen(peer, channel));
            return cost;
        }
    }

    private static void requireOpen(Client peer, ChannelId channel) {
        Row.expect(1, peer.system().info(channel.name()).getHeight());
    }
}
