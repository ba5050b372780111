package dev.grapevine.laboratory.bench.features;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cluster.Cluster;
import dev.grapevine.cluster.ClusterMember;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.gossipservice.FileLedger;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.LoadChaincode;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.node.NodeResources;
import dev.grapevine.node.data.SharedMap;
import dev.grapevine.node.server.Ports;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.Meters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;

/** The rows of the three libraries. They run in this process, and each round starts new members. */
final class LibraryRows {
    private static final List<ProcessHandle> SELF = List.of(ProcessHandle.current());
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String TOPIC = "echo";

    private interface Round {
        Cost run(Stand stand, Path storage) throws IOException;
    }

    private LibraryRows() {}

    static List<Row> of(Size size) {
        List<Row> rows = new ArrayList<>();
        for (int entries : List.of(size.of(100), size.of(5000))) {
            rows.add(cluster("sharing " + entries + " entries of a map", (one, two) -> share(one, two, entries)));
        }
        for (int bytes : List.of(100, 60_000)) {
            rows.add(cluster("a request of " + bytes + " bytes", (one, two) -> ask(one, two, bytes, size)));
        }
        for (Chain chain : List.of(Chain.SMALL_BLOCKS, Chain.LARGE_BLOCKS)) {
            String blocks = chain == Chain.SMALL_BLOCKS
                    ? size.of(Ledgers.SMALL_BLOCKS) + " small blocks"
                    : size.of(Ledgers.LARGE_BLOCKS) + " blocks of 2 MB";
            rows.add(row("GossipService, storing " + blocks, (stand, storage) -> service(stand, storage, chain)));
            rows.add(row("GossipPeer, committing " + blocks, (stand, storage) -> peer(stand, storage, chain)));
        }
        return rows;
    }

    private static Row row(String name, Round round) {
        return new Row(name, Row.Kind.LIBRARY, 2, stand -> {
                    try {
                        return round.run(stand, Files.createTempDirectory(stand.directory(), "library"));
                    } catch (IOException e) {
                        throw new CommandFailure("cannot start the library", e);
                    }
                })
                .withoutGo();
    }

    private static Endpoint address() throws IOException {
        return new Endpoint(PeerSpec.LOOPBACK, Ports.free());
    }

    private static <T> T await(CompletableFuture<T> result) {
        return result.orTimeout(TIMEOUT.toSeconds(), TimeUnit.SECONDS).join();
    }

    private static Row cluster(String name, BiFunction<Cluster, Cluster, Cost> work) {
        return row("Cluster, " + name, (stand, storage) -> {
            String seed = address().toString();
            try (Cluster one = await(Cluster.of(stand.libraryMember(0).directory(), seed)
                            .storage(storage.resolve("one"))
                            .start());
                    Cluster two = await(Cluster.of(
                                    stand.libraryMember(1).directory(),
                                    address().toString())
                            .storage(storage.resolve("two"))
                            .seeds(seed)
                            .start())) {
                ClusterMember second = await(two.self());
                Await.until(
                        "the members have not met", () -> await(one.members()).contains(second));
                return work.apply(one, two);
            }
        });
    }

    private static Cost share(Cluster one, Cluster two, int entries) {
        SharedMap source = one.data().map(TOPIC);
        SharedMap copy = two.data().map(TOPIC);
        Optional<ByteString> value = Optional.of(Ledgers.value());
        List<String> keys =
                IntStream.range(0, entries).mapToObj(FeatureScript::key).toList();
        return Cost.ofOne(SELF, () -> {
            await(CompletableFuture.allOf(keys.stream()
                    .map(key -> source.put(key, value.orElseThrow()))
                    .toArray(CompletableFuture<?>[]::new)));
            keys.forEach(key ->
                    Await.until("an entry has not arrived", () -> copy.get(key).equals(value)));
        });
    }

    private static Cost ask(Cluster one, Cluster two, int bytes, Size size) {
        ByteString request = ValidChains.newValue(bytes);
        ClusterMember whom = await(two.self());
        try (var _ = two.onQuestion(TOPIC, Runnable::run, message -> message.value())) {
            return Cost.ofMany(
                    SELF,
                    size.round(),
                    () -> Row.expect(
                            await(one.ask(whom, TOPIC, request, TIMEOUT)).equals(request), "the response differs"));
        }
    }

    private static Cost service(Stand stand, Path storage, Chain chain) throws IOException {
        long height = stand.ledgers().withBlocks(chain).height(chain);
        Block genesis = Input.block(stand.genesis(chain));
        MemberFiles member = stand.libraryMember(0);
        try (FileLedger ledger = FileLedger.open(storage.resolve("blocks"));
                GossipService service = await(GossipService.of(
                                member.directory(), member.mspId(), address().toString())
                        .storage(storage.resolve("service"))
                        .with("peer.gossip.useLeaderElection", false)
                        .with("peer.gossip.orgLeader", true)
                        .start())) {
            return Cost.ofOne(SELF, () -> {
                await(service.awaitHeight(await(service.join(genesis, ledger)).value(), height));
                Row.expect(height, ledger.height());
            });
        }
    }

    private static Cost peer(Stand stand, Path storage, Chain chain) throws IOException {
        Client leader = stand.ledgers().withBlocks(chain);
        long height = leader.height(chain);
        Block genesis = Input.block(stand.genesis(chain));
        PeerSpec spec = PeerSpec.of(stand.libraryMember(0), address(), storage);
        try (NodeResources resources = NodeResources.create();
                GossipPeer peer = GossipPeer.create(spec.options(), resources, Meters.NONE)) {
            await(peer.start());
            Cost cost = Cost.ofOne(SELF, () -> {
                var ledger = peer.ledger(await(peer.join(genesis)).value());
                Await.until("the peer lacks blocks", () -> ledger.height() == height);
            });
            String lastKey = FeatureScript.key(Math.toIntExact(height - Stand.FIRST_BLOCKS - 1));
            Row.expect(
                    await(peer.ledger(chain.id()).get(LoadChaincode.NAME, lastKey))
                            .isPresent(),
                    "the last key is missing");
            return cost;
        }
    }
}
