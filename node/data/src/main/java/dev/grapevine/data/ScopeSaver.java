package dev.grapevine.data;

import dev.grapevine.base.time.Alarm;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntries;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends a scope's changes to its file: at once if somebody waits for that, and otherwise after some seconds and when the node stops. The
 * changes that arrive during one write share the next (group commit). The file is rewritten when it has doubled.
 *
 * <p>If the disk fails to read the file, the member starts without the file and tries again every ten seconds. Until
 * the read succeeds, the member neither saves nor confirms writes in that scope.
 */
final class ScopeSaver {
    private static final Duration PAUSE = Duration.ofSeconds(10);
    private static final long SMALL_FILE = 1 << 20;

    private final Logger log = LoggerFactory.getLogger(ScopeSaver.class);
    private final ScopeParts parts;
    private final Scope scope;
    private final DataPorts ports;
    private final EntryStore store;
    private final Runnable onSaved;
    private final Alarm alarm;
    private final Set<Entry> unsaved = new LinkedHashSet<>();
    private final List<Entry> aside = new ArrayList<>();
    /** The changes that the running write covers. */
    private Set<Entry> saving = Set.of();

    /** The writers that wait for the disk, in the order of their tickets. */
    private final Queue<Waiting> waiting = new ArrayDeque<>();

    private @Nullable Throwable readFailure;
    private long changes;
    private long wanted;
    private long saved;
    private long appendedBytes;

    /** The file may end in a torn record at the start and after a failure, so nothing can be appended to it then. */
    private boolean mustRewrite = true;

    private boolean busy = true;
    private boolean failed;
    private boolean stopped;

    private record Waiting(long ticket, CompletableFuture<Void> done) {}

    /** @param onSaved runs after each successful write */
    ScopeSaver(ScopeParts parts, Runnable onSaved) {
        this.parts = parts;
        this.scope = parts.scope();
        this.ports = parts.ports();
        this.store = parts.store();
        this.onSaved = onSaved;
        this.alarm = new Alarm(ports.scheduler());
        store.addListener((collection, key, before, after) -> changed(collection, before, after));
    }

    /** Reads what was saved; nothing is saved before that is done. After a failed read, the reader gets an empty scope and is called again later. */
    void load(Consumer<SavedScope> reader) {
        ports.workers().submit(() -> SavedScope.read(parts), (found, failure) -> {
            boolean isRetry = failed;
            failed = failure instanceof UncheckedIOException;
            readFailure = failed ? failure : null;
            if (failed && !stopped) {
                alarm.set(PAUSE, () -> load(reader));
            }
            if (failed && isRetry) {
                return;
            }
            if (failure != null) {
                log.warn("Cannot read saved shared data; other members will supply it: scope={}", scope, failure);
            }
            ports.scheduler().attempt(() -> reader.accept(found == null ? SavedScope.EMPTY : found));
            busy = failed;
            proceed();
        });
    }

    private void changed(String collection, Slot before, Slot after) {
        if (Reading.of(collection).isLasting()) {
            for (Entry entry : before.entries()) {
                if (!store.holds(entry)) {
                    unsaved.remove(entry);
                }
            }
            unsaved.addAll(after.without(before.entries()).entries());
        } else if (!store.retired().hasUnsaved()) {
            return;
        }
        changes++;
        arm();
    }

    /** Has all changes up to now saved at once, and returns a ticket for {@link #hasSaved}. */
    long flush() {
        wanted = changes;
        arm();
        return wanted;
    }

    /** Does the same for the sake of one entry. The ticket is good at once for an entry that is on the disk, and for an event, which is never saved. */
    long flush(Entry entry) {
        boolean isOnDisk = !failed && store.holds(entry) && !unsaved.contains(entry) && !saving.contains(entry);
        return entry.reading().isLasting() && !isOnDisk ? flush() : 0;
    }

    /** Saves an entry at once. The result completes on the loop, and fails if the disk does. */
    CompletableFuture<Void> saved(Entry entry) {
        long ticket = flush(entry);
        if (hasSaved(ticket)) {
            return CompletableFuture.completedFuture(null);
        }
        if (readFailure != null) {
            return CompletableFuture.failedFuture(readFailure);
        }
        Waiting writer = new Waiting(ticket, new CompletableFuture<>());
        waiting.add(writer);
        arm();
        return writer.done();
    }

    private void answer(long covered, @Nullable Throwable failure) {
        while (!waiting.isEmpty() && waiting.element().ticket() <= covered) {
            CompletableFuture<Void> done = waiting.remove().done();
            if (failure == null) {
                done.complete(null);
            } else {
                done.completeExceptionally(failure);
            }
        }
    }

    boolean hasFailed() {
        return failed;
    }

    boolean hasSaved(long ticket) {
        return saved >= ticket;
    }

    /** Makes the next write replace the file, because entries have been removed without being retired. */
    void rewrite() {
        mustRewrite = true;
    }

    /** Moves entries from the store to a file of their own. */
    void setAside(List<Entry> entries) {
        aside.addAll(entries);
        rewrite();
        entries.forEach(store::remove);
        flush();
    }

    private void arm() {
        if (busy || stopped || saved == changes) {
            return;
        }
        if (wanted > saved && (!failed || !waiting.isEmpty())) {
            alarm.setAtLatest(Duration.ZERO, this::save);
        } else if (!alarm.isSet()) {
            // All members have heard of the change now. Those that share a machine must not write at the same time.
            alarm.set(PAUSE.plusNanos(ports.scheduler().random().nextLong(PAUSE.toNanos())), this::save);
        }
    }

    private void save() {
        busy = true;
        boolean isLast = stopped;
        long covered = changes;
        boolean whole = mustRewrite || appendedBytes > Math.max(SMALL_FILE, store.bytes());
        List<Entry> entries = whole ? store.lasting() : List.copyOf(unsaved);
        List<DataContent> changed = store.retired().takeUnsaved();
        List<DataContent> retired = whole ? store.retired().summaries() : changed;
        List<Entry> doubtful = List.copyOf(aside);
        saving = Set.copyOf(unsaved);
        unsaved.clear();
        mustRewrite = false;
        ports.workers()
                .submit(
                        () -> {
                            if (!doubtful.isEmpty()) {
                                ports.storage().setAside(scope, pack(doubtful));
                            }
                            return write(entries, retired, whole);
                        },
                        (bytes, failure) -> {
                            busy = false;
                            failed = bytes == null;
                            if (bytes == null) {
                                log.warn(
                                        "Cannot save shared data; other members still have it: scope={}",
                                        scope,
                                        failure);
                                mustRewrite = true;
                            } else {
                                saved = covered;
                                appendedBytes = whole ? 0 : appendedBytes + bytes;
                                aside.subList(0, doubtful.size()).clear();
                            }
                            saving = Set.of();
                            answer(covered, failure);
                            if (!isLast) {
                                proceed();
                            }
                            if (!failed && !stopped) {
                                onSaved.run();
                            }
                        });
    }

    private void proceed() {
        if (!stopped) {
            arm();
        } else if (!busy && saved < changes) {
            save();
        }
    }

    private List<DataEntries> pack(List<Entry> entries) {
        return MessagePacker.of(scope, entries, true).stream()
                .map(DataEntries.Builder::build)
                .toList();
    }

    private long write(List<Entry> entries, List<DataContent> retired, boolean whole) {
        List<DataEntries> batches = new ArrayList<>(pack(entries));
        if (!retired.isEmpty()) {
            // A torn append must not retire a value and lose its successor. A rewrite cannot be torn.
            batches.add(
                    whole ? 0 : batches.size(),
                    DataEntries.newBuilder()
                            .setScope(scope.name())
                            .addAllRetired(retired)
                            .build());
        }
        if (whole) {
            ports.storage().save(scope, batches);
        } else {
            ports.storage().append(scope, batches);
        }
        return batches.stream().mapToLong(DataEntries::getSerializedSize).sum();
    }

    /** Saves the unsaved changes as soon as a running save has ended. */
    void stop() {
        alarm.cancel();
        stopped = true;
        proceed();
    }
}
