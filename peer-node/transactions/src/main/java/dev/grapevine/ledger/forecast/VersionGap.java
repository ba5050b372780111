package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ChannelConfig;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.hyperledger.fabric.protos.common.ConfigUpdate;

/** Tells an update that is outdated from a configuration that is. A peer gets no blocks in maintenance mode, so its configuration often is. */
final class VersionGap {
    private VersionGap() {}

    /** Returns an element of which the update expects a later version, unless the update is also behind the configuration in another. */
    static Optional<String> aheadOf(ChannelConfig config, ConfigUpdate update) {
        Map<String, Long> current = ConfigTree.of(config).versions();
        Map<String, Long> read = ConfigTree.of(update.getReadSet()).versions();
        // An element that does not exist counts as version -1, which a new one's 0 follows.
        Map<String, Long> expected = new TreeMap<>(read);
        ConfigTree.of(update.getWriteSet())
                .versions()
                .forEach((element, version) -> expected.putIfAbsent(element, version - 1));
        ToLongFunction<String> lead =
                element -> expected.getOrDefault(element, -1L) - current.getOrDefault(element, -1L);
        return expected.keySet().stream().anyMatch(element -> lead.applyAsLong(element) < 0)
                ? Optional.empty()
                : expected.keySet().stream()
                        .filter(element -> lead.applyAsLong(element) > 0)
                        .findFirst();
    }
}
