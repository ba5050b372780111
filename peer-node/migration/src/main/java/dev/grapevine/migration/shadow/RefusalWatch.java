package dev.grapevine.migration.shadow;

import dev.grapevine.base.Printable;
import dev.grapevine.migration.takeover.RefusalForecast;
import dev.grapevine.migration.takeover.RefusalForecast.Refusal;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Keeps one channel's {@link RefusalForecast} for the reports, which are more frequent than a search of the Go peer's files should be. */
final class RefusalWatch {
    private static final long KEPT_NANOS = TimeUnit.MINUTES.toNanos(5);

    private final ChannelId channel;
    private List<Refusal> forecast = List.of();
    private long nextSearch = System.nanoTime();

    RefusalWatch(ChannelId channel) {
        this.channel = channel;
    }

    /**
     * Returns each refusal with its remedy.
     *
     * @param beginsWithSnapshot of the shadow's own ledger, which a peer may adopt
     */
    List<String> find(ShadowSource source, Optional<MspId> organisation, boolean beginsWithSnapshot) {
        Set<String> texts = new LinkedHashSet<>();
        if (beginsWithSnapshot) {
            texts.add(text(RefusalForecast.ofHistory(channel)));
        }
        if (source.directory().isPresent() && System.nanoTime() - nextSearch >= 0) {
            try {
                forecast = RefusalForecast.of(source.directory().get(), channel, organisation);
                nextSearch = System.nanoTime() + KEPT_NANOS;
            } catch (IOException e) {
                texts.add("reads of private data in channel " + channel + " may fail, because the Go peer's list of"
                        + " missing data cannot be read: " + Printable.reason(e) + ". Run 'grapevine doctor'.");
            }
        }
        forecast.forEach(refusal -> texts.add(text(refusal)));
        return List.copyOf(texts);
    }

    private static String text(Refusal refusal) {
        return refusal.reads() + ". " + refusal.remedy();
    }
}
