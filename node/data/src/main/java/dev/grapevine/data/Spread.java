package dev.grapevine.data;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.RateLimit;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Brings new entries to all peers of a scope, once to each. The writer gives them to the peers 1, 2, 4, 8, ... places after it on the ring
 * of PKI-IDs; each of these is responsible for the places up to the next one, and does the same. These peers probe each other, so they
 * have links. Each data centre has a ring of its own, into which a writer elsewhere gives its entries once.
 *
 * <p>A little later every peer names the new entries to the neighbours that have not shown that they have them. A neighbour that was left
 * out, because a message was lost or a peer had died, then asks for the entries.
 */
final class Spread {
    /** Entries that are written within this time travel together. */
    private static final Duration GATHERING = Duration.ofMillis(5);

    /** How long a writer waits that writes more than others would take. */
    private static final Duration TOO_FAST = Duration.ofMillis(100);

    private static final Duration BEFORE_NAMING = Duration.ofMillis(10);

    /** A peer names new entries at most once in this time. With many writes, most messages would be names otherwise. */
    private static final Duration BETWEEN_NAMINGS = Duration.ofMillis(250);

    private final Scope scope;
    private final PkiId self;
    private final Scheduler scheduler;
    private final DataPeers peers;
    private final EntryStore store;
    private final RateLimit pace;
    private final List<Entry> written = new ArrayList<>();
    private final Map<Long, Set<PkiId>> unnamed = new LinkedHashMap<>();
    private final Alarm gathering;
    private final Alarm naming;

    Spread(Scope scope, DataPorts ports, EntryStore store, RateLimit pace) {
        this.scope = scope;
        this.self = ports.self().pkiId();
        this.scheduler = ports.scheduler();
        this.peers = ports.peers();
        this.store = store;
        this.pace = pace;
        this.gathering = new Alarm(scheduler);
        this.naming = new Alarm(scheduler);
    }

    /** We have written something. */
    void written(Entry entry) {
        written.add(entry);
        gathering.setAtLatest(GATHERING, this::handOut);
    }

    private void handOut() {
        // Of a key that was written again and again only the last.
        written.removeIf(entry -> store.find(entry.name()) != entry);
        List<Entry> next = written.subList(0, pace.take(self, written.size()));
        List<Entry> entries = List.copyOf(next);
        next.clear();
        if (!written.isEmpty()) {
            gathering.set(TOO_FAST, this::handOut);
        }
        entries.forEach(entry -> isNew(entry.name()));
        Route others = allBut(self);
        passOn(entries, others);
        Map<String, PkiId> elsewhere = new TreeMap<>();
        within(others).forEach(peer -> elsewhere.putIfAbsent(peers.zone(peer), peer));
        elsewhere.remove(peers.zone(self));
        elsewhere.values().forEach(peer -> give(entries, peer, allBut(peer)));
    }

    /** The whole ring but the place of a peer. */
    private static Route allBut(PkiId peer) {
        return Route.newBuilder().setFirst(peer.lead() + 1).setLength(-1).build();
    }

    /** Gives entries to the peers of a part of the ring of our data centre. */
    void passOn(List<Entry> entries, Route part) {
        String zone = peers.zone(self);
        List<PkiId> inside = within(part).stream()
                .filter(peer -> peers.zone(peer).equals(zone))
                .toList();
        for (int head = 0; head < inside.size(); head = 2 * head + 1) {
            PkiId peer = inside.get(head);
            int next = 2 * head + 1;
            long first = peer.lead() + 1;
            long end = next < inside.size() ? inside.get(next).lead() : part.getFirst() + part.getLength();
            give(
                    entries,
                    peer,
                    Route.newBuilder().setFirst(first).setLength(end - first).build());
        }
    }

    /** Leaves out the entries that others hide. They are named later, and fetched together with those. */
    private void give(List<Entry> all, PkiId peer, Route rest) {
        List<Entry> entries =
                all.stream().filter(new Precedence(store)::standsAlone).toList();
        MessagePacker.of(scope, entries, false)
                .forEach(message -> send(message.setRoute(rest).build(), peer));
        entries.forEach(entry -> shown(peer, entry.name()));
    }

    /** The peers of a part of the ring, from its beginning on. */
    private List<PkiId> within(Route part) {
        List<PkiId> inside = new ArrayList<>();
        List<PkiId> beforeTurn = new ArrayList<>();
        for (PkiId peer : peers.in(scope)) {
            if (Long.compareUnsigned(peer.lead() - part.getFirst(), part.getLength()) < 0) {
                boolean turned = Long.compareUnsigned(peer.lead(), part.getFirst()) < 0;
                (turned ? inside : beforeTurn).add(peer);
            }
        }
        beforeTurn.addAll(inside);
        return beforeTurn;
    }

    private void send(DataEntries entries, PkiId peer) {
        peers.send(Extension.newBuilder().setDataEntries(entries).build(), peer);
    }

    /** We have an entry that others may lack. */
    void isNew(long name) {
        unnamed.computeIfAbsent(name, unknown -> new HashSet<>());
        if (!naming.isSet()) {
            long spread = scheduler.random().nextLong(2 * BEFORE_NAMING.toNanos());
            naming.set(BEFORE_NAMING.plusNanos(spread), this::name);
        }
    }

    /** A peer has an entry. */
    void shown(PkiId peer, long name) {
        unnamed.computeIfPresent(name, (known, having) -> {
            having.add(peer);
            return having;
        });
    }

    private void name() {
        if (unnamed.isEmpty()) {
            return;
        }
        for (PkiId neighbour : peers.neighbours(scope)) {
            List<Long> names = unnamed.entrySet().stream()
                    .filter(each -> !each.getValue().contains(neighbour))
                    .map(Map.Entry::getKey)
                    .toList();
            MessagePacker.names(scope, names).forEach(message -> peers.send(message, neighbour));
        }
        unnamed.clear();
        naming.set(BETWEEN_NAMINGS, this::name);
    }

    void stop() {
        gathering.cancel();
        naming.cancel();
    }
}
