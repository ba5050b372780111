package dev.grapevine.bank.network;

import com.google.common.collect.Maps;
import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Account.Area;
import dev.grapevine.comm.grpc.wire.Buffers;
import io.grpc.netty.shaded.io.netty.buffer.PoolChunkMetric;
import io.grpc.netty.shaded.io.netty.util.internal.PlatformDependent;
import java.lang.management.BufferPoolMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The memory of a peer's process just after a garbage collection, in bytes.
 *
 * @param live the bytes that each area really holds
 */
public record MemoryReport(Map<Area, Long> live, Map<Account, Long> charged) {
    static final String MARK = "The test has measured this memory: ";

    /** Measures the current process, and returns a line for its log. A charge counts if it was there before or after the collection. */
    static String measure() {
        Map<Account, Long> before =
                Maps.toMap(List.of(Account.values()), account -> account.quota().used());
        System.gc();
        long heap = ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getType() == MemoryType.HEAP)
                .mapToLong(pool -> pool.getCollectionUsage().getUsed())
                .sum();
        // Depending on the JDK, Netty's buffers are counted by Netty, by the JDK or by both.
        long direct = ManagementFactory.getPlatformMXBeans(BufferPoolMXBean.class).stream()
                        .filter(pool -> pool.getName().equals("direct"))
                        .mapToLong(BufferPoolMXBean::getMemoryUsed)
                        .reduce(PlatformDependent.usedDirectMemory(), Math::max)
                - freeInPool();
        return MARK + heap + " " + direct
                + Stream.of(Account.values())
                        .map(account -> " "
                                + Math.max(
                                        before.getOrDefault(account, 0L),
                                        account.quota().used()))
                        .collect(Collectors.joining());
    }

    /** A pool keeps partly used chunks of earlier loads. Their free pages hold nothing, and take the next charged buffers. */
    private static long freeInPool() {
        return Buffers.ALL.metric().directArenas().stream()
                .flatMap(arena -> arena.chunkLists().stream())
                .flatMap(chunks -> StreamSupport.stream(chunks.spliterator(), false))
                .mapToLong(PoolChunkMetric::freeBytes)
                .sum();
    }

    static MemoryReport parse(String line) {
        Iterator<Long> numbers = Pattern.compile(" ")
                .splitAsStream(line.substring(line.indexOf(MARK) + MARK.length()))
                .map(Long::valueOf)
                .iterator();
        return new MemoryReport(
                Maps.toMap(List.of(Area.values()), area -> numbers.next()),
                Maps.toMap(List.of(Account.values()), account -> numbers.next()));
    }

    /** Returns the bytes of an area that no account explains. */
    public long unexplained(Area area) {
        return Objects.requireNonNull(live.get(area))
                - charged.entrySet().stream()
                        .filter(account -> account.getKey().area() == area)
                        .mapToLong(Map.Entry::getValue)
                        .sum();
    }

    @Override
    public String toString() {
        return "live " + Maps.transformValues(live, bytes -> bytes >> 20) + ", charged "
                + Maps.transformValues(Maps.filterValues(charged, bytes -> bytes >> 20 > 0), bytes -> bytes >> 20)
                + " MiB";
    }
}
