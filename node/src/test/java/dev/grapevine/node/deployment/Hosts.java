package dev.grapevine.node.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.NetworkModel;
import dev.grapevine.comm.memory.Place;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SharedVerdicts;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.proto.MspId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** The hosts of one simulated cluster, and the network between them. */
final class Hosts implements NetworkModel {
    private static final MspId CLUSTER = new MspId("cluster");

    /** Signatures are modelled, but a member's name comes from a real certificate. */
    private static final Map<String, String> CERTIFICATES = new ConcurrentHashMap<>();

    final VirtualTime time;
    final RandomGenerator random;
    final MemoryNetwork network = new MemoryNetwork(this);
    final SharedVerdicts verdicts = new SharedVerdicts();
    final List<Host> running = new ArrayList<>();

    private final Set<String> cutOff = new HashSet<>();
    private final Duration latency;
    private int count;

    Hosts(long seed) {
        time = new VirtualTime(seed);
        random = time.newRandom();
        latency = Duration.ofMillis(random.nextBoolean() ? 1 : random.nextInt(1, 30));
    }

    /** Returns a host with a new address, a new certificate for a name, and an empty disk. */
    Host add(String name) {
        return add(name, "host" + count + ":7946");
    }

    Host add(String name, String address) {
        String host = "host" + count++;
        String certificate = CERTIFICATES.computeIfAbsent(name, Hosts::certificate);
        return new Host(this, name, address, ModelledCrypto.identity(CLUSTER, host + "\n" + certificate));
    }

    private static String certificate(String name) {
        return OrganisationMaterial.generate(
                        OrganisationSpec.members(List.of()),
                        Validity.startingNow(Instant.parse("2026-11-01T00:00:00Z")),
                        new Random(name.hashCode()))
                .issue(name, NodeRole.PEER, List.of())
                .identity()
                .pem()
                .toStringUtf8();
    }

    /** Separates these hosts from all others, and heals any earlier partition. */
    void cutOff(List<Host> side) {
        cutOff.clear();
        side.forEach(host -> cutOff.add(host.address));
    }

    @Override
    public Duration latency(Place from, Place to, int bytes) {
        return latency;
    }

    @Override
    public boolean isReachable(Place from, Place to) {
        return cutOff.contains(from.address()) == cutOff.contains(to.address());
    }

    void run(long seconds) {
        time.runFor(Duration.ofSeconds(seconds));
    }

    <T> T await(CompletableFuture<T> result) {
        time.runUntil(result::isDone, Duration.ofMinutes(2));
        assertThat(result).isDone();
        return result.join();
    }

    /** Whether every running member sees exactly the other running ones. */
    boolean isWhole() {
        return running.stream().allMatch(host -> {
            var discovery = host.member().discovery();
            return discovery.membership().alive().size() == running.size() - 1
                    && running.stream()
                            .allMatch(other -> discovery
                                    .membership()
                                    .isAlive(other.member().membership().self().pkiId()));
        });
    }
}
