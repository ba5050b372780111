package dev.grapevine.data;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataNetwork.Peer;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * A year in the life of four members, compared with a model of plain collections. The members run for a minute or so at a time, and the
 * wall clocks skip the hours and days in between. A write enters the model when all connected members have confirmed it.
 */
final class VirtualYear {
    enum Trouble {
        RENEWALS,
        REVOCATIONS,
        CRASHES,
        MONTHS_OFF,
        CHURN,
        ABSENCES,
        REPLACEMENTS,
        PARTITIONS,
        WRONG_CLOCKS
    }

    private static final int QUOTA = 100;
    private static final DataLimits LIMITS =
            new DataLimits(256, 4_096, 10 * QUOTA, 1 << 24, QUOTA, 1 << 22, 100, Duration.ofDays(7));
    private static final Duration DAY = Duration.ofDays(1);
    private static final Duration YEAR = Duration.ofDays(365);

    private final long seed;
    private final List<Trouble> troubles;
    private final DataNetwork network;
    private final RandomGenerator random;
    private final Map<String, String> map = new TreeMap<>();
    private final Map<String, Instant> deadlines = new TreeMap<>();
    private final Set<String> set = new TreeSet<>();
    private final Map<String, String> own = new TreeMap<>();
    private final Map<String, Instant> ownDeadlines = new TreeMap<>();
    private final EventModel events;
    private final List<Peer> absent = new ArrayList<>();
    private final List<Trouble> history = new ArrayList<>();

    /** Each member's listeners outlive its restarts and renewals. */
    private final Map<String, ListenerCopy> copies = new TreeMap<>();

    private long counter;
    private int unique;

    private record View(Map<String, String> map, Set<String> set, long counter, Map<String, String> own) {}

    VirtualYear(long seed, List<Trouble> troubles) {
        this.seed = seed;
        this.troubles = troubles;
        this.network = new DataNetwork(seed, 4, LIMITS);
        this.random = network.time.newRandom();
        this.events = new EventModel(network);
        network.jitter = Duration.ofMillis(20);
        network.repetition = 0.05;
        network.onStart = peer -> copyOf(peer).follow(peer.data);
    }

    void run() {
        Instant end = network.now().plus(YEAR);
        network.run(Duration.ofSeconds(3));
        while (network.now().isBefore(end)) {
            for (int count = 0; count < 4; count++) {
                write(any());
            }
            Trouble trouble = troubles.get(random.nextInt(troubles.size()));
            history.add(trouble);
            copies.values().forEach(copy -> copy.events.clear());
            events.publish(random);
            requireEvents();
            cause(trouble);
            converge();
            if (trouble == Trouble.REPLACEMENTS || trouble == Trouble.ABSENCES || trouble == Trouble.RENEWALS) {
                requireEvents();
            }
            pass(
                    troubles.size() == 1
                            ? Duration.ofDays(4)
                            : Duration.ofHours(1 + random.nextInt(random.nextBoolean() ? 20 : 400)));
        }
        absent.forEach(this::start);
        network.add("last");
        converge();
    }

    private void requireEvents() {
        network.peers.forEach(peer -> events.require(copyOf(peer).events, this));
    }

    private Peer any() {
        return network.peers.get(random.nextInt(network.peers.size()));
    }

    private void write(Peer peer) {
        String key = "key" + random.nextInt(8);
        String value = "value" + unique++;
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> put(peer, key);
            case 3, 4 -> delete(peer, key);
            case 5 -> {
                Duration ttl = Duration.ofDays(1 + random.nextInt(40)).plusMinutes(30);
                deadlines.put(key, network.now().plus(ttl).truncatedTo(ChronoUnit.MILLIS));
                confirm(
                        peer,
                        held -> Statement.of("map/test", key, ByteString.copyFromUtf8(value))
                                .withTimeToLive(ttl));
                map.put(key, value);
            }
            case 6, 7 -> {
                boolean added = set.add(key) || !set.remove(key);
                confirm(peer, held -> SetRule.ADDITION_WINS.word(added, "set/test", key, held.get("set/test", key)));
            }
            case 8 -> {
                confirm(
                        peer,
                        held -> CounterShares.addition(held, "counter/test", peer.data.session(), 1, network.now()));
                counter++;
            }
            case 9 -> {
                confirm(peer, held -> Statement.deletion("own/test", ""));
                own.remove(peer.name());
            }
            default -> putOwn(peer, value);
        }
    }

    private void putOwn(Peer peer, String value) {
        Statement statement = Statement.of("own/test", "", ByteString.copyFromUtf8(value));
        Duration ttl = Duration.ofDays(1 + random.nextInt(40)).plusMinutes(30);
        boolean expires = random.nextBoolean();
        ownDeadlines.put(peer.name(), expires ? network.now().plus(ttl).truncatedTo(ChronoUnit.MILLIS) : Instant.MAX);
        confirm(peer, held -> expires ? statement.withTimeToLive(ttl) : statement);
        own.put(peer.name(), value);
    }

    private void put(Peer peer, String key) {
        String value = "value" + unique++;
        confirm(peer, held -> Statement.of("map/test", key, ByteString.copyFromUtf8(value)));
        map.put(key, value);
        deadlines.remove(key);
    }

    private void delete(Peer peer, String key) {
        confirm(peer, held -> Statement.deletion("map/test", key));
        map.remove(key);
    }

    private Entry accept(Peer peer, Function<EntryStore, Statement> statement) {
        Verdict<Entry> written = peer.data.write(Scope.EVERYBODY, statement).join();
        if (!written.isAccepted()) {
            throw new AssertionError(this + ": " + written.rejection());
        }
        return written.value();
    }

    private void confirm(Peer peer, Function<EntryStore, Statement> statement) {
        int connected = peer.in(Scope.EVERYBODY).size() + 1;
        List<Integer> having = new ArrayList<>();
        peer.data.confirm(Scope.EVERYBODY, accept(peer, statement), connected, having::add);
        network.time.runUntil(() -> !having.isEmpty(), Duration.ofSeconds(11));
        assertThat(having).as("confirmations of %s", this).containsExactly(connected);
    }

    private void cause(Trouble trouble) {
        Peer peer = any();
        switch (trouble) {
            case RENEWALS -> renew(peer, random.nextBoolean() ? DAY : YEAR);
            case REVOCATIONS -> {
                renew(peer, YEAR);
                network.revoke(peer.identity.pkiId());
                requireModel();
            }
            case CRASHES -> {
                // This write reaches neither a disk nor another member.
                peer.put("key0", "lost");
                List.copyOf(network.peers).forEach(network::crash);
                requireModel();
            }
            case MONTHS_OFF -> {
                List<Peer> all = List.copyOf(network.peers);
                all.forEach(this::stop);
                network.skip(Duration.ofDays(30));
                all.forEach(this::start);
                requireModel();
            }
            case CHURN -> churn(peer);
            case ABSENCES -> {
                if (absent.isEmpty()) {
                    stop(peer);
                    absent.add(peer);
                } else {
                    start(absent.remove(0));
                }
            }
            case REPLACEMENTS -> {
                network.remove(peer);
                network.add("member" + unique++);
            }
            case PARTITIONS -> partition(peer);
            case WRONG_CLOCKS -> jump(random.nextBoolean() ? List.of(peer) : List.copyOf(network.peers));
        }
    }

    /** Some clocks are a month ahead for one turn. That would end the TTLs, so those values are replaced first. */
    private void jump(List<Peer> wrong) {
        List.copyOf(deadlines.keySet()).forEach(key -> put(any(), key));
        Duration right = Duration.between(network.time.director().wallTime(), network.now());
        wrong.forEach(peer -> peer.node.setClockOffset(right.plusDays(30)));
        network.run(Duration.ofMinutes(11));
        wrong.forEach(peer -> peer.node.setClockOffset(right));
        if (random.nextBoolean()) {
            wrong.forEach(network::crash);
        }
        network.run(Duration.ofMinutes(11));
    }

    private void churn(Peer peer) {
        for (int job = 0; job <= QUOTA; job++) {
            String key = "job" + unique++;
            accept(peer, held -> Statement.of("map/test", key, ByteString.EMPTY));
            accept(peer, held -> Statement.deletion("map/test", key));
            if (job % 4 == 0) {
                accept(
                        peer,
                        held -> Statement.of("map/test", "session of " + key, ByteString.EMPTY)
                                .withTimeToLive(Duration.ofSeconds(1)));
                network.run(Duration.ofMillis(200));
            }
        }
    }

    /** Both sides write, and the partition may outlast the tombstones. */
    private void partition(Peer alone) {
        Peer other = network.peers.get(network.peers.indexOf(alone) == 0 ? 1 : 0);
        network.divide(peer -> peer == alone ? 1 : 0);
        put(alone, "key0");
        delete(alone, "key1");
        put(other, "key2");
        delete(other, "key3");
        network.skip(Duration.ofDays(random.nextInt(20)));
        network.run(Duration.ofMinutes(11));
        network.heal();
        renewExpiring();
    }

    private void stop(Peer peer) {
        peer.node.execute(peer.data::stop);
        network.run(Duration.ofMillis(1));
        network.remove(peer);
    }

    private boolean expiresSoon(Peer peer) {
        return network.expiry(peer).isBefore(network.now().plus(Duration.ofHours(6)));
    }

    private void start(Peer peer) {
        if (expiresSoon(peer)) {
            network.expire(network.renew(peer), network.now().plus(YEAR));
        } else {
            network.crash(peer);
        }
    }

    private void renew(Peer peer, Duration validity) {
        stop(peer);
        network.expire(network.renew(peer), network.now().plus(validity));
    }

    private void renewExpiring() {
        network.peers.stream()
                .filter(this::expiresSoon)
                .toList()
                .forEach(peer -> renew(peer, random.nextBoolean() ? DAY : YEAR));
    }

    private void pass(Duration duration) {
        network.run(Duration.ofSeconds(21));
        network.skip(duration);
        renewExpiring();
        requireModel();
        network.run(Duration.ofMinutes(11));
        requireModel();
        converge();
    }

    /** Requires the model's maps, sets and counters at once, before any member could have repaired anything. */
    private void requireModel() {
        network.run(Duration.ofNanos(1));
        network.peers.forEach(
                peer -> assertThat(view(peer, List.of(peer))).as("%s", this).isEqualTo(model(List.of(peer))));
    }

    private void converge() {
        List<Peer> all = network.peers;
        int rounds = 0;
        do {
            network.run(Duration.ofSeconds(10));
        } while (++rounds < 12 && !all.stream().allMatch(peer -> view(peer, all).equals(model(all))));
        all.forEach(peer -> assertThat(view(peer, all)).as("%s", this).isEqualTo(model(all)));
        all.forEach(
                peer -> assertThat(heard(peer, all)).as("listeners of %s", this).isEqualTo(model(all)));
    }

    private ListenerCopy copyOf(Peer peer) {
        return copies.computeIfAbsent(peer.name(), first -> new ListenerCopy());
    }

    private View heard(Peer peer, List<Peer> owners) {
        ListenerCopy copy = copyOf(peer);
        Map<String, String> values = new TreeMap<>(copy.own);
        values.keySet().retainAll(owners.stream().map(Peer::name).toList());
        return new View(copy.map, copy.set, copy.counter, values);
    }

    private View model(List<Peer> owners) {
        deadlines.forEach((key, deadline) -> {
            if (!network.now().isBefore(deadline)) {
                map.remove(key);
            }
        });
        own.keySet().removeIf(owner -> !network.now().isBefore(ownDeadlines.getOrDefault(owner, Instant.MAX)));
        Map<String, String> values = new TreeMap<>(own);
        values.keySet().retainAll(owners.stream().map(Peer::name).toList());
        return new View(map, set, counter, values);
    }

    private View view(Peer peer, List<Peer> owners) {
        Instant now = network.now();
        EntryStore store = peer.store();
        Set<String> elements = new TreeSet<>(store.all("set/test").keySet());
        elements.removeIf(element -> !SetRule.ADDITION_WINS.contains(store.get("set/test", element), now));
        Map<String, String> values = new TreeMap<>();
        owners.forEach(owner -> store.get("own/test", "")
                .ofMember(owner.identity.pkiId())
                .flatMap(entry -> entry.value(now))
                .ifPresent(value -> values.put(owner.name(), value.toStringUtf8())));
        return new View(peer.map(), elements, CounterShares.total(store, "counter/test", now), values);
    }

    @Override
    public String toString() {
        return "seed " + seed + " after " + history;
    }
}
