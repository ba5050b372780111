package dev.grapevine.node.deployment;

import dev.grapevine.comm.memory.DeadAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;

/** Draws the life of a deployment of three to five members. Each episode ends with a quiet time and its checks. */
final class Deployment {
    private static final int EPISODES = 6;

    private enum Episode {
        REPLACEMENT,
        RETURNING_HOST,
        RESTART,
        DRAIN,
        NEWCOMERS_DURING_PAUSE,
        PAUSE,
        LONG_PARTITION
    }

    private final Hosts hosts;
    private final Promises promises;
    private final RandomGenerator random;

    Deployment(long seed) {
        hosts = new Hosts(seed);
        promises = new Promises(hosts);
        random = hosts.random;
    }

    /** Returns the broken promises. It ends with the first episode that breaks any. */
    Map<Promises.Broken, String> run() {
        found();
        for (int number = 0; number < EPISODES && promises.broken.isEmpty(); number++) {
            Episode episode = any(List.of(Episode.values()));
            promises.begin(number + " " + episode);
            if (random.nextBoolean()) {
                hosts.await(promises.take(any(hosts.running)));
            }
            switch (episode) {
                case REPLACEMENT -> replace(any(hosts.running));
                case RETURNING_HOST -> returnAfterReplacement();
                case RESTART -> restart();
                case DRAIN -> drain();
                case NEWCOMERS_DURING_PAUSE -> addNewcomersDuringPause();
                case PAUSE -> pause();
                case LONG_PARTITION -> partition();
            }
            promises.checkQuiet();
        }
        return promises.broken;
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<Host> others(Host host) {
        return hosts.running.stream().filter(other -> other != host).toList();
    }

    /** The members join through a seed, which is then retired. */
    private void found() {
        Host seed = hosts.add("seed").start();
        int size = random.nextInt(3, 6);
        List<CompletableFuture<Boolean>> started = new ArrayList<>();
        for (int number = 0; number < size; number++) {
            started.add(promises.start(hosts.add("web" + number).seededBy(List.of(seed))));
        }
        started.forEach(promises::await);
        promises.write(any(hosts.running));
        promises.checkQuiet();
        promises.close(List.of(seed));
        promises.checkQuiet();
    }

    /** The successor starts before or after its predecessor closes, or the predecessor's host is lost. */
    private Host replace(Host old) {
        List<Host> others = others(old);
        Host successor = hosts.add(old.name).seededBy(random.nextBoolean() ? others : List.of(any(others)));
        switch (random.nextInt(3)) {
            case 0 -> {
                promises.await(promises.start(successor));
                promises.write(old);
                promises.close(List.of(old));
            }
            case 1 -> {
                promises.write(old);
                promises.close(List.of(old));
                promises.await(promises.start(successor));
            }
            default -> {
                old.crash(any(List.of(DeadAddress.values())));
                promises.await(promises.start(successor));
            }
        }
        return successor;
    }

    /** A voter's old host boots again, perhaps cut off with another voter, and competes with its successor. */
    private void returnAfterReplacement() {
        List<Host> voters = hosts.running.stream()
                .filter(host -> Promises.VOTERS.contains(host.name))
                .toList();
        Host old = any(voters);
        Host successor = replace(old);
        if (random.nextBoolean()) {
            promises.checkQuiet();
        } else {
            promises.awaitMembers();
            hosts.run(random.nextInt(1, 5));
        }
        if (random.nextInt(3) > 0) {
            hosts.cutOff(
                    List.of(old, any(voters.stream().filter(host -> host != old).toList())));
        }
        old.start();
        for (int round = 0; round < 4; round++) {
            hosts.time.runFor(Duration.ofMillis(random.nextInt(6_000)));
            List.of(promises.take(old), promises.take(successor)).forEach(hosts::await);
            if (random.nextBoolean()) {
                promises.release();
            }
        }
        hosts.cutOff(List.of());
        promises.awaitMembers();
        promises.close(List.of(old));
    }

    /** One or two members write and close. The others must have the writes before these members return. */
    private void restart() {
        Host first = any(hosts.running);
        List<Host> closing = random.nextBoolean() ? List.of(first) : List.of(first, any(others(first)));
        closing.forEach(promises::write);
        promises.close(closing);
        promises.awaitWrites();
        closing.stream().map(promises::start).toList().forEach(promises::await);
    }

    private void drain() {
        Host draining = any(hosts.running);
        promises.write(draining);
        draining.drain(true);
        promises.write(draining);
        if (random.nextBoolean()) {
            promises.checkQuiet();
        }
        if (random.nextBoolean()) {
            draining.drain(false);
        } else {
            promises.close(List.of(draining));
            promises.awaitWrites();
            promises.await(promises.start(draining));
        }
    }

    /** All members with data pause while two empty ones start. The second may know only the first. */
    private void addNewcomersDuringPause() {
        List<Host> old = List.copyOf(hosts.running);
        Host first = hosts.add("extra0");
        Host second = hosts.add("extra1");
        List<Host> all = new ArrayList<>(old);
        all.addAll(List.of(first, second));
        first.seededBy(all);
        second.seededBy(random.nextBoolean() ? all : List.of(first));
        Duration pause = Duration.ofSeconds(random.nextInt(2, 25));
        old.forEach(host -> host.pause(pause));
        hosts.time.runFor(Duration.ofMillis(10));
        List.of(promises.start(first), promises.start(second)).forEach(promises::await);
        promises.checkQuiet();
        promises.write(second);
        promises.close(List.of(first, second));
    }

    private void pause() {
        Host paused = any(hosts.running);
        promises.write(paused);
        int seconds = random.nextInt(1, 15);
        paused.pause(Duration.ofSeconds(seconds));
        hosts.run(random.nextInt(seconds));
        hosts.await(promises.take(any(others(paused))));
        hosts.run(seconds);
    }

    /** The partition outlasts the memory of dead members, and a member may restart in it. */
    private void partition() {
        Host first = any(hosts.running);
        Host second = any(others(first));
        hosts.cutOff(hosts.running.stream()
                .filter(host -> host == first || (host != second && random.nextBoolean()))
                .toList());
        promises.write(first);
        promises.write(second);
        hosts.run(random.nextInt(65, 130));
        List.of(promises.take(first), promises.take(second)).forEach(hosts::await);
        if (random.nextBoolean()) {
            hosts.await(first.close());
            first.start();
        }
        hosts.cutOff(List.of());
    }
}
