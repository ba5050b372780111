package dev.grapevine.cli.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.ledger.ClaimedVerdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.Block;

/** The events of a demonstration, in order. */
final class DemoStory {
    private static final Duration LOOK = Duration.ofMillis(100);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> RIVALS = List.of("alice", "bob", "carol", "dave");

    /** The approval and the commit of the definition. */
    private static final int DEPLOYMENT_BLOCKS = 2;

    private static final String KEY = "winner";

    private final DemoNetwork network;
    private final DemoClaims claims;
    private final DemoTable table;
    private final int blocks;
    private final int blockBytes;
    private long ordered = 1;

    DemoStory(DemoNetwork network, DemoClaims claims, DemoTable table, int blocks, int blockBytes) {
        this.network = network;
        this.claims = claims;
        this.table = table;
        this.blocks = blocks;
        this.blockBytes = blockBytes;
    }

    ObjectNode tell() {
        int peers = network.peers().size();
        table.say("starting an orderer and " + peers + " peers");
        network.start();
        waitFor("the peers to respond", () -> running().size() == peers);
        table.say("every peer has a status page for the browser; peer0's is at "
                + network.peers().get(0).page());
        network.joinAll();
        table.say("joined channel " + DemoNetwork.CHANNEL + "; the peers find each other and elect a leader");
        waitFor(
                "the peers to find each other",
                () -> running().stream().allMatch(status -> status.members() == peers - 1));
        waitFor("a leader", () -> leaders() == 1);

        table.say("grapevine " + String.join(" ", claims.deployment())
                + "; starting the contract, on Fabric's Java shim");
        claims.deploy();
        ordered += DEPLOYMENT_BLOCKS;
        order(blocks / 2 - DEPLOYMENT_BLOCKS - RIVALS.size());
        race();
        long catchUp = killFollower();
        long failover = killLeader();
        return compare(catchUp, failover);
    }

    /** Returns the leader, once there is exactly one. */
    DemoPeer awaitLeader() {
        waitFor("a leader", () -> leaders() == 1);
        return pick(true);
    }

    private void order(int count) {
        table.say("ordering " + count + " blocks of " + blockBytes + " bytes");
        network.order(count, blockBytes);
        ordered += count;
        waitFor("every running peer to have " + ordered + " blocks", () -> atHeight(ordered));
    }

    /** Transactions that have read the same version of a key and write it: one can be valid. */
    private void race() {
        waitFor("the contract to respond", claims::answers);
        table.say(RIVALS.size() + " clients call the contract through peer0's gateway; each finds '" + KEY
                + "' free and claims it");
        table.say("the validation codes: " + String.join(", ", claims.race(KEY, RIVALS)));
        ordered += RIVALS.size();
        waitFor("every running peer to have " + ordered + " blocks", () -> atHeight(ordered));
    }

    private long killFollower() {
        DemoPeer follower = pick(false);
        table.say("kill -9 " + follower.name() + ", a follower; the others carry on");
        follower.kill();
        order(blocks / 4);
        table.say("starting " + follower.name() + " again");
        long begun = System.nanoTime();
        follower.start();
        waitFor(
                follower.name() + " to catch up",
                () -> follower.status()
                        .filter(status -> status.height() == ordered)
                        .isPresent());
        return since(begun, follower.name() + " has caught up");
    }

    private long killLeader() {
        DemoPeer leader = pick(true);
        int rest = Math.max(1, blocks - blocks / 2 - blocks / 4);
        table.say("kill -9 " + leader.name() + ", the leader; the others elect another one");
        long begun = System.nanoTime();
        leader.kill();
        network.order(1, blockBytes);
        ordered++;
        waitFor("another peer to bring a new block to all survivors", () -> atHeight(ordered));
        long failover = since(begun, "all survivors have a new block from its successor");
        if (rest > 1) {
            order(rest - 1);
        }
        table.say("starting " + leader.name() + " again");
        leader.start();
        waitFor(
                "all peers to have everything",
                () -> running().size() == network.peers().size() && atHeight(ordered));
        return failover;
    }

    private long since(long begun, String what) {
        long milliseconds = Duration.ofNanos(System.nanoTime() - begun).toMillis();
        table.say(what + " after " + milliseconds + " ms");
        return milliseconds;
    }

    private ObjectNode compare(long catchUp, long failover) {
        table.say("comparing every chain block by block");
        List<Block> reference = List.of();
        boolean identical = true;
        Set<ByteString> hashes = new HashSet<>();
        Set<String> values = new HashSet<>();
        for (DemoPeer peer : network.peers()) {
            List<Block> chain = network.chain(peer, ordered);
            reference = reference.isEmpty() ? chain : reference;
            identical &= sameChain(reference, chain);
            hashes.add(ClaimedVerdict.of(chain.get(chain.size() - 1)).commitHash());
            values.add(network.value(peer, KEY));
        }
        boolean agreed = hashes.size() == 1 && !hashes.contains(ByteString.EMPTY) && values.size() == 1;
        table.say(identical ? "all " + ordered + " blocks are the same everywhere" : "the chains differ");
        table.say(
                agreed
                        ? "so are the commit hash and the value of '" + KEY + "': " + String.join("", values)
                        : "the peers do not agree which transactions are valid");
        ObjectNode result = Json.object();
        result.put("ok", identical && agreed);
        result.put("peers", network.peers().size());
        result.put("height", ordered);
        result.put("chains_identical", identical);
        result.put("commit_hashes_identical", agreed);
        result.put("follower_catch_up_ms", catchUp);
        result.put("leader_failover_ms", failover);
        return result;
    }

    private static boolean sameChain(List<Block> one, List<Block> other) {
        if (one.size() != other.size()) {
            return false;
        }
        for (int number = 0; number < one.size(); number++) {
            if (!one.get(number).getHeader().equals(other.get(number).getHeader())
                    || !one.get(number).getData().equals(other.get(number).getData())) {
                return false;
            }
        }
        return true;
    }

    private DemoPeer pick(boolean leading) {
        return network.peers().stream()
                .filter(peer -> peer.status()
                        .filter(status -> status.leader() == leading)
                        .isPresent())
                .findFirst()
                .orElseThrow(() -> new CommandFailure(leading ? "no peer leads" : "no peer follows"));
    }

    private List<PeerStatus> running() {
        List<PeerStatus> answers = new ArrayList<>();
        network.peers().forEach(peer -> peer.status().ifPresent(answers::add));
        return answers;
    }

    private long leaders() {
        return running().stream().filter(PeerStatus::leader).count();
    }

    private boolean atHeight(long height) {
        return network.peers().stream()
                .filter(peer -> peer.isAlive())
                .allMatch(peer -> peer.status()
                        .filter(status -> status.height() >= height)
                        .isPresent());
    }

    private void waitFor(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        List<NodeProcess> expected =
                network.processes().stream().filter(NodeProcess::isAlive).toList();
        while (!condition.getAsBoolean()) {
            Optional<NodeProcess> ended =
                    expected.stream().filter(process -> !process.isAlive()).findFirst();
            if (ended.isPresent()) {
                throw new CommandFailure(ended.get().name() + " exited unexpectedly:\n"
                        + ended.get().lastWords());
            }
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure("timed out after " + PATIENCE.toSeconds() + " s waiting for " + what
                        + "; the orderer's log says:\n"
                        + network.processes().get(0).lastWords());
            }
            table.live(network.peers());
            LockSupport.parkNanos(LOOK.toNanos());
        }
        table.show(network.peers());
    }
}
