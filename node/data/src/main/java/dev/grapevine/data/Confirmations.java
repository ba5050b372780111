package dev.grapevine.data;

import dev.grapevine.proto.PkiId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntConsumer;

/** The open confirmations of a scope. A receipt for a write's successor counts if the successor contains the write. */
final class Confirmations {
    private final ScopeParts parts;
    private final ScopeSaver saver;

    /** Has each confirmation under every name for which it has asked. */
    private final Map<Long, Set<Open>> byName = new HashMap<>();

    private final Set<Open> all = new LinkedHashSet<>();

    Confirmations(ScopeParts parts, ScopeSaver saver) {
        this.parts = parts;
        this.saver = saver;
    }

    void begin(Entry entry, int peers, IntConsumer done) {
        Open open = new Open(entry, peers, done);
        all.add(open);
        open.confirmation.ask();
    }

    boolean isAwaited(Entry entry) {
        return byName.containsKey(entry.name());
    }

    void heard(long name, PkiId peer, boolean isStored) {
        byName.getOrDefault(name, Set.of()).forEach(open -> open.confirmation.heard(peer, isStored));
    }

    void update() {
        all.forEach(open -> open.confirmation.update());
    }

    void stop() {
        List.copyOf(all).forEach(open -> open.confirmation.stop());
    }

    /** A counter's share includes all earlier additions. Any other successor must say the same for at least as long. */
    private static boolean contains(Entry later, Entry write) {
        return later.member().equals(write.member())
                && later.version() >= write.version()
                && (write.reading() == Reading.COUNTER
                        || (later.written().equals(write.written())
                                && !later.until().isBefore(write.until())));
    }

    private final class Open {
        private final Set<Long> names = new HashSet<>();
        private final Confirmation confirmation;

        Open(Entry entry, int peers, IntConsumer done) {
            long ticket = saver.flush(entry);
            confirmation = new Confirmation(
                    parts.scope(), parts.ports(), entry, this::follow, peers, () -> saver.hasSaved(ticket), having -> {
                        forget();
                        done.accept(having);
                    });
        }

        private Entry follow(Entry write) {
            EntryStore store = parts.store();
            Entry current = store.slotOf(write.claim()).entries().stream()
                    .filter(held -> contains(held, write) && new Precedence(store).standsAlone(held))
                    .findFirst()
                    .orElse(write);
            names.add(current.name());
            byName.computeIfAbsent(current.name(), first -> new LinkedHashSet<>())
                    .add(this);
            return current;
        }

        private void forget() {
            all.remove(this);
            names.forEach(name -> byName.computeIfPresent(name, (known, waiting) -> {
                waiting.remove(this);
                return waiting.isEmpty() ? null : waiting;
            }));
        }
    }
}
