package dev.grapevine.comm.grpc.admission;

import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.comm.FairShare;
import dev.grapevine.proto.Rejection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Memory that any client can fill before it has proven anything. When it is full, {@linkplain Upload#victim an upload} is evicted if uploads take
 * most of it. Otherwise the connection that holds the most by {@link FairShare} loses another call, so a new client is always served. This class is
 * thread-safe.
 */
final class EvictingAccount {
    /** A call makes progress whenever it has added so many bytes. It is one frame, because many uploads may share a thin line. */
    static final int PROGRESS = 16 << 10;

    /** An ordinary call is charged for no more bytes than this. */
    private static final int ORDINARY = 16 << 10;

    private static final long STALLED = Duration.ofSeconds(2).toNanos();

    private final LongSupplier clock;
    private final long limit;
    private final Charge held;
    private final Rejection whenFull;
    private final Map<InboundConnection, Holder> holders = new LinkedHashMap<>();
    private final Holder uploads = new Holder("");

    private static final class Holder {
        final Map<InboundCall, Part> calls = new LinkedHashMap<>();
        final String host;
        long bytes;

        Holder(String host) {
            this.host = host;
        }
    }

    private final class Part {
        long bytes;
        long added;
        long progressAt = clock.getAsLong();
    }

    EvictingAccount(Quota quota, long limit, Rejection whenFull, LongSupplier clock) {
        this.clock = clock;
        this.limit = limit;
        this.held = quota.open();
        this.whenFull = whenFull;
    }

    long used() {
        return held.bytes();
    }

    /** Returns whether so many further bytes would evict nobody. */
    boolean fits(long bytes) {
        return held.bytes() + bytes <= limit && held.couldTake(bytes);
    }

    /**
     * Returns whether so many further bytes fit. If the mere number of the uploads takes a quarter of the account, those that the queue has put last are
     * evicted to that end, the oldest first.
     */
    synchronized boolean makeRoomFor(long bytes) {
        while (!fits(bytes) && (long) uploads.calls.size() * InboundCall.COST > limit / 4) {
            Optional<InboundCall> late = uploads.calls.keySet().stream()
                    .filter(call -> call.stage() == CallStage.LATE)
                    .findFirst();
            if (late.isEmpty()) {
                return false;
            }
            held.countRefusal();
            evict(late.get(), whenFull);
        }
        return fits(bytes);
    }

    /** Counts a call among the uploads until it is removed. */
    synchronized void markAsUpload(InboundCall call) {
        Part part = uploads.calls.containsKey(call) ? null : detach(call);
        if (part != null) {
            uploads.calls.put(call, part);
            uploads.bytes += part.bytes;
            part.progressAt = clock.getAsLong();
        }
    }

    synchronized void noteProgress(InboundCall call) {
        Holder holder = holderOf(call);
        Part part = holder == null ? null : holder.calls.get(call);
        if (part != null) {
            part.progressAt = clock.getAsLong();
        }
    }

    private @Nullable Holder holderOf(InboundCall call) {
        return uploads.calls.containsKey(call) ? uploads : holders.get(call.connection());
    }

    synchronized boolean isStalled(InboundCall upload) {
        Part part = uploads.calls.get(upload);
        return part != null && clock.getAsLong() - part.progressAt > STALLED;
    }

    /** Charges a call for more bytes, or for fewer if the number is negative. The call itself may be evicted. */
    synchronized void add(InboundCall call, long bytes) {
        if (!call.stage().leadsTo(CallStage.ENDING)) {
            // Such a call cannot be evicted.
            return;
        }
        Holder holder = uploads.calls.containsKey(call)
                ? uploads
                : holders.computeIfAbsent(call.connection(), connection -> new Holder(connection.host()));
        Part part = holder.calls.computeIfAbsent(call, first -> new Part());
        part.added += Math.max(0, bytes);
        if (part.added >= PROGRESS) {
            part.added = 0;
            part.progressAt = clock.getAsLong();
        }
        part.bytes += bytes;
        holder.bytes += bytes;
        held.add(bytes);
        while (held.bytes() > limit || held.isExcessive()) {
            held.countRefusal();
            evict(victim(), whenFull);
        }
    }

    private InboundCall victim() {
        return uploads.bytes > held.bytes() / 2
                ? Upload.victim(uploads.calls.keySet(), call -> Objects.requireNonNull(uploads.calls.get(call)).bytes)
                        .orElseThrow()
                : victim(FairShare.greediest(holders.values(), each -> each.host, each -> each.bytes)
                        .orElseThrow());
    }

    /** Large calls go first, then those that no service has seen, and then the stalled ones. The newest of equals goes, so that a burst makes progress. */
    private InboundCall victim(Holder holder) {
        long now = clock.getAsLong();
        Comparator<Map.Entry<InboundCall, Part>> order = Comparator.comparing(
                        (Map.Entry<InboundCall, Part> call) -> call.getValue().bytes > ORDINARY)
                .thenComparing(call -> call.getKey().stage().awaitsService())
                .thenComparing(call -> now - call.getValue().progressAt > STALLED);
        return holder.calls.entrySet().stream()
                .reduce((older, newer) -> order.compare(older, newer) > 0 ? older : newer)
                .orElseThrow()
                .getKey();
    }

    private void evict(InboundCall call, Rejection why) {
        remove(call);
        call.refuse(why);
    }

    synchronized void remove(InboundCall call) {
        Part part = detach(call);
        if (part != null) {
            held.release(part.bytes);
        }
    }

    private @Nullable Part detach(InboundCall call) {
        Holder holder = holderOf(call);
        Part part = holder == null ? null : holder.calls.remove(call);
        if (holder != null && part != null) {
            holder.bytes -= part.bytes;
            if (holder.calls.isEmpty()) {
                holders.remove(call.connection(), holder);
            }
        }
        return part;
    }

    /** Ends the calls that have made no progress for {@code patience} nanoseconds. Call it at that interval. */
    synchronized void endOverdue(long now, long patience, Predicate<InboundCall> isExcused, Rejection why) {
        List<InboundCall> overdue = new ArrayList<>();
        Stream.concat(holders.values().stream(), Stream.of(uploads))
                .forEach(holder -> holder.calls.forEach((call, part) -> {
                    if (now - part.progressAt >= patience && !isExcused.test(call)) {
                        overdue.add(call);
                    }
                }));
        overdue.forEach(call -> evict(call, why));
    }
}
