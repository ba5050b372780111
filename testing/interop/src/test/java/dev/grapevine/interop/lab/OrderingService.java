package dev.grapevine.interop.lab;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.OrdererClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.ledger.compose.DefinedChaincode;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.common.Envelope;

/** The orderers that the lab's script runs, each by its name there. */
public final class OrderingService {
    private static final int FIRST_PORT = 17050;
    private static final List<String> NAMES = List.of("orderer", "orderer1", "orderer2", "orderer3");

    /** A BFT follower that is still behind after this time needs a further block to notice it. */
    private static final Duration USUAL_CATCH_UP = Duration.ofSeconds(20);

    private final LabScript script;
    private final Random random = new Random(1);

    OrderingService(LabScript script) {
        this.script = script;
    }

    /** Variables of a network with enough orderers for one to be away. */
    public static Map<String, String> several() {
        String given = FabricPrograms.required().ordering();
        return Map.of("LAB_ORDERING", given.equals("raft") ? "raft3" : given);
    }

    public List<String> names() {
        return switch (script.ordering()) {
            case "raft" -> NAMES.subList(0, 1);
            case "raft3" -> NAMES.subList(0, 3);
            default -> NAMES;
        };
    }

    public String address(String name) {
        return "localhost:" + port(name);
    }

    static int adminPort(String name) {
        return port(name) + 3;
    }

    private static int port(String name) {
        return FIRST_PORT + 10 * NAMES.indexOf(name);
    }

    /** The one that leads the others; empty while they elect one. */
    public Optional<String> leader() {
        String metric = script.ordering().equals("bft") ? "consensus_BFT_is_leader" : "consensus_etcdraft_is_leader";
        return names().stream().filter(name -> metric(name, metric) == 1).findFirst();
    }

    /** Returns the leader, and waits for it during an election. */
    public String awaitLeader() {
        AtomicReference<String> found = new AtomicReference<>();
        Await.until(Duration.ofMinutes(2), "an orderer leads", () -> {
            leader().ifPresent(found::set);
            return found.get() != null;
        });
        return found.get();
    }

    /** Where to submit: at the leader, since the others of a BFT service keep for a while what they are given. */
    public String entrance() {
        return address(leader().orElse(NAMES.get(0)));
    }

    public String anotherThan(String name) {
        return names().stream().filter(other -> !other.equals(name)).findFirst().orElseThrow();
    }

    /** Starts the orderers of a prepared network without its peers, which can then be started with different settings. */
    public void up() {
        script.run(Map.of(), "orderers");
    }

    public void start(String name) {
        start(name, Map.of());
    }

    /** Starts one with more variables of the script than the network has. */
    public void start(String name, Map<String, String> environment) {
        script.run(environment, "start", name);
    }

    /** SIGTERM. */
    public void stop(String name) {
        script.run(Map.of(), "stop", name);
    }

    /** Stops one and removes its ledgers. */
    public void wipe(String name) {
        script.run(Map.of(), "wipe", name);
    }

    /** SIGKILL. */
    public void kill(String name) {
        script.run(Map.of(), "kill", name);
    }

    /** SIGSTOP: it does nothing, and its connections stay open. Only SIGKILL ends it, which the end of the network comes to. */
    public void pause(String name) {
        Command.succeed(script.folder(), Map.of(), List.of("kill", "-STOP", Long.toString(pid(name))));
    }

    /** Number of blocks in its chain; 0 if it does not answer. */
    public long height(String name) {
        return (long) metric(name, "ledger_blockchain_height");
    }

    /** Waits until so many blocks are ordered: four BFT orderers on a busy machine make a few a second. */
    public void awaitHeight(long height) {
        Await.until(
                Duration.ofMinutes(4),
                height + " blocks are ordered",
                () -> names().stream().anyMatch(name -> height(name) >= height));
    }

    /** Waits until all orderers have the blocks that exist now. Until then, a restarted one counts as the one fault that the service tolerates. */
    public void awaitCaughtUp() {
        // An orderer that does not respond reports 0, and every chain has its genesis block.
        long height = Math.max(1, names().stream().mapToLong(this::height).max().orElseThrow());
        AtomicLong waitingSince = new AtomicLong(System.nanoTime());
        Await.until(Duration.ofMinutes(2), "all orderers have " + height + " blocks", () -> {
            if (System.nanoTime() - waitingSince.get() > USUAL_CATCH_UP.toNanos()) {
                submit(entrance(), 1, 1000);
                waitingSince.set(System.nanoTime());
            }
            return names().stream().allMatch(name -> height(name) >= height);
        });
    }

    private double metric(String name, String metric) {
        return Operations.metric(port(name) + 4, metric, FabricNetwork.CHANNEL).orElse(0);
    }

    public long pid(String name) {
        return ProcessFiles.pid(script.folder(), name);
    }

    /** Has one order so many envelopes of random bytes; it makes a block of ten, or of what came in a second. */
    public void submit(String address, int envelopes, int bytes) {
        submit(FabricNetwork.CHANNEL, address, envelopes, bytes);
    }

    /** Returns a transaction that is ordered and stored, but invalid, because no peer has endorsed it. */
    public static Envelope filler(Connection client, String channel, ByteString data) {
        DefinedChaincode undefined =
                new DefinedChaincode(new ChannelId(channel), "undefined", client.identity(), List.of());
        return undefined.transaction(undefined.changes().write("bytes", data));
    }

    /** The same, for any channel. Waits until it takes them: it may have just begun, or may be slow to shake hands on a busy machine. */
    public void submit(String channel, String address, int envelopes, int bytes) {
        Await.until(Duration.ofSeconds(60), address + " takes envelopes", () -> {
            try (Connection connection = connect(address);
                    OrdererClient client = new OrdererClient(connection)) {
                byte[] data = new byte[bytes];
                for (int i = 0; i < envelopes; i++) {
                    random.nextBytes(data);
                    client.submit(filler(connection, channel, ByteString.copyFrom(data)));
                }
                client.finish();
                return true;
            } catch (CommandFailure notYet) {
                return false;
            }
        });
    }

    /** A connection of Org1's administrator. */
    public Connection connect(String address) {
        return Organisation.ofPeers(script.folder(), 1).connect(address, Organisation.ofOrderers(script.folder()));
    }
}
