package dev.grapevine.data;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongPredicate;

/** Tells the members that have asked for a confirmation when their entries are on this member's disk. */
final class Receipts {
    /** A request that does not fit, or is forgotten, is repeated by its sender. */
    private static final int MOST_OF_A_PEER = Handover.NAMES_AT_ONCE;

    private static final Duration REMEMBERED = Duration.ofSeconds(10);
    private static final long NOT_HELD = Long.MAX_VALUE;

    private final ScopeParts parts;
    private final ScopeSaver saver;
    private final BooleanSupplier isLeaving;
    private final LongPredicate isReplaced;
    private final Alarm forgetting;

    /** For each peer, the names that it has asked for, with the saver's tickets. */
    private final Map<PkiId, Map<Long, Long>> requests = new TreeMap<>();

    /** The peers among them that are handing their entries over. An entry's successor releases these too. */
    private final Set<PkiId> leavers = new HashSet<>();

    /** @param isReplaced whether this member has a later write in place of the entry with a name */
    Receipts(ScopeParts parts, ScopeSaver saver, BooleanSupplier isLeaving, LongPredicate isReplaced) {
        this.isReplaced = isReplaced;
        this.parts = parts;
        this.saver = saver;
        this.isLeaving = isLeaving;
        this.forgetting = new Alarm(parts.ports().scheduler());
    }

    void asked(PkiId peer, List<Long> names, boolean isHandover) {
        if (isHandover) {
            leavers.add(peer);
        } else {
            leavers.remove(peer);
        }
        Map<Long, Long> tickets = requests.computeIfAbsent(peer, first -> new LinkedHashMap<>());
        List<Long> stored = new ArrayList<>();
        for (long name : names) {
            long ticket = ticket(peer, name, tickets.getOrDefault(name, NOT_HELD));
            if (saver.hasSaved(ticket)) {
                stored.add(name);
            } else if (tickets.size() < MOST_OF_A_PEER) {
                tickets.put(name, ticket);
            }
        }
        send(peer, stored);
        forgetting.setAtLatest(REMEMBERED, () -> {
            requests.clear();
            leavers.clear();
        });
    }

    private long ticket(PkiId peer, long name, long known) {
        if (known != NOT_HELD) {
            return known;
        }
        Entry entry = parts.store().find(name);
        if (entry != null) {
            return saver.flush(entry);
        }
        return leavers.contains(peer) && isReplaced.test(name) ? saver.flush() : NOT_HELD;
    }

    /** Entries have arrived, or have been saved. */
    void update() {
        requests.forEach((peer, tickets) -> {
            tickets.replaceAll((name, known) -> ticket(peer, name, known));
            send(
                    peer,
                    tickets.entrySet().stream()
                            .filter(each -> saver.hasSaved(each.getValue()))
                            .map(Map.Entry::getKey)
                            .toList());
            tickets.values().removeIf(saver::hasSaved);
        });
        requests.values().removeIf(Map::isEmpty);
    }

    private void send(PkiId peer, List<Long> names) {
        for (Extension message : MessagePacker.names(parts.scope(), names)) {
            parts.ports()
                    .peers()
                    .send(
                            Extension.newBuilder()
                                    .setDataNames(message.getDataNames().toBuilder()
                                            .setStored(true)
                                            .setLeaving(isLeaving.getAsBoolean()))
                                    .build(),
                            peer);
        }
    }

    void stop() {
        forgetting.cancel();
    }
}
