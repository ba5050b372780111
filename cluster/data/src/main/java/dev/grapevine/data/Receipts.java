package dev.grapevine.data;

import dev.grapevine.data.transfer.Handover;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.time.Alarm;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** Tells the members that have asked for a confirmation when their entries are on this member's disk. */
final class Receipts {
    /** A request that does not fit, or is forgotten, is repeated by its sender. */
    private static final int MOST_OF_A_PEER = Handover.NAMES_AT_ONCE;

    private static final Duration REMEMBERED = Duration.ofSeconds(10);
    private static final long NOT_HELD = Long.MAX_VALUE;

    private final ScopeParts parts;
    private final ScopeSaver saver;
    private final BooleanSupplier isLeaving;
    private final Alarm forgetting;

    /** For each peer, the names that it has asked for, with the saver's tickets. */
    private final Map<PkiId, Map<Long, Long>> requests = new TreeMap<>();

    Receipts(ScopeParts parts, ScopeSaver saver, BooleanSupplier isLeaving) {
        this.parts = parts;
        this.saver = saver;
        this.isLeaving = isLeaving;
        this.forgetting = new Alarm(parts.ports().scheduler());
    }

    void asked(PkiId peer, List<Long> names) {
        Map<Long, Long> tickets = requests.computeIfAbsent(peer, first -> new LinkedHashMap<>());
        List<Long> stored = new ArrayList<>();
        for (long name : names) {
            long ticket = ticket(name, tickets.getOrDefault(name, NOT_HELD));
            if (saver.hasSaved(ticket)) {
                stored.add(name);
            } else if (tickets.size() < MOST_OF_A_PEER) {
                tickets.put(name, ticket);
            }
        }
        send(peer, stored);
        forgetting.setAtLatest(REMEMBERED, requests::clear);
    }

    private long ticket(long name, long known) {
        Entry entry = parts.store().find(name);
        return known == NOT_HELD && entry != null ? saver.flush(entry) : known;
    }

    /** Entries have arrived, or have been saved. */
    void update() {
        requests.forEach((peer, tickets) -> {
            tickets.replaceAll(this::ticket);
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
