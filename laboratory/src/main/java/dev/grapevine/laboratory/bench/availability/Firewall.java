package dev.grapevine.laboratory.bench.availability;

import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.Linux;
import dev.grapevine.laboratory.bench.rig.Namespaces;
import java.time.Duration;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Applies nftables rules to the packets that arrive in any namespace. A drop at the receiver is silent, whereas the sender's kernel would notice its own. */
record Firewall(Namespaces namespaces) {
    private static final List<String> NFT = List.of("nft", "-f", "-");
    private static final String LIST = "list table ip fault\n";
    private static final String DELETE = "add table ip fault\ndelete table ip fault\n";
    private static final Pattern COUNTER = Pattern.compile("counter packets \\d+ bytes (\\d+)");

    /** Drops the packets that meet any of the conditions for some time, and returns their bytes. */
    long drop(List<String> conditions, Duration time) {
        return LongStream.of(apply(conditions, "drop", time)).sum();
    }

    /** Returns the bytes that meet each condition within some time. */
    long[] count(List<String> conditions, Duration time) {
        return apply(conditions, "accept", time);
    }

    /** Resets all connections to a port of the driver's namespace during an action, and returns the action's result. */
    static long refuse(int port, LongSupplier action) {
        try {
            Linux.run(NFT, table("tcp dport " + port + " counter reject with tcp reset\n"));
            long result = action.getAsLong();
            Trial.requireEffect(bytesByRule(Linux.run(NFT, LIST), 1)[0] > 0, "no connection was refused");
            return result;
        } finally {
            Linux.run(NFT, DELETE);
        }
    }

    private long[] apply(List<String> conditions, String verdict, Duration time) {
        String rules = conditions.stream()
                .map(condition -> "iifname != lo " + condition + " counter " + verdict + "\n")
                .collect(Collectors.joining());
        try {
            everywhere(table(rules));
            Await.elapse(time);
            return bytesByRule(everywhere(LIST), conditions.size());
        } finally {
            everywhere(DELETE);
        }
    }

    private static String table(String rules) {
        return "table ip fault {\nchain arriving {\ntype filter hook input priority 0\n" + rules + "}\n}\n";
    }

    private String everywhere(String script) {
        return Stream.concat(
                        Stream.of(NFT), IntStream.range(0, Site.PEERS).mapToObj(peer -> namespaces.inside(peer, NFT)))
                .map(command -> Linux.run(command, script))
                .collect(Collectors.joining());
    }

    /** Adds up the counters in several listings of the same rules. */
    static long[] bytesByRule(String listings, int rules) {
        long[] bytes = new long[rules];
        Matcher counter = COUNTER.matcher(listings);
        for (int found = 0; counter.find(); found++) {
            bytes[found % rules] += Long.parseLong(counter.group(1));
        }
        return bytes;
    }
}
