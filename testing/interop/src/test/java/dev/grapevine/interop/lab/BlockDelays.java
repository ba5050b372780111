package dev.grapevine.interop.lab;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How long blocks take from the orderer's ledger to a Go peer's, by what both say in their logs. */
public final class BlockDelays {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS");
    private static final Pattern WRITTEN = Pattern.compile("^(\\S+ \\S+) .*(?:[Ww]riting|Committed) block \\[?(\\d+)");

    private BlockDelays() {}

    /** Of the blocks that the peer committed since the mark of its log, ascending. */
    public static List<Duration> of(GoPeer peer, FabricNetwork network) {
        Map<Long, LocalDateTime> ordered = times(new NodeLog(network.folder().resolve("logs/orderer.log")).lines());
        Map<Long, LocalDateTime> committed = times(peer.log().lines());
        return committed.entrySet().stream()
                .filter(block -> ordered.containsKey(block.getKey()))
                .map(block -> Duration.between(ordered.get(block.getKey()), block.getValue()))
                .sorted()
                .toList();
    }

    private static Map<Long, LocalDateTime> times(List<String> lines) {
        Map<Long, LocalDateTime> times = new HashMap<>();
        for (String line : lines) {
            Matcher found = WRITTEN.matcher(line);
            if (found.find()) {
                times.put(Long.valueOf(found.group(2)), LocalDateTime.parse(found.group(1), TIME));
            }
        }
        return times;
    }
}
