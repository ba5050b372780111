package dev.grapevine.peer.setup;

import dev.grapevine.gossipservice.health.FirstCatchUp;
import dev.grapevine.gossipservice.replication.PeerNode;
import dev.grapevine.ledger.backup.RestoreMark;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import dev.grapevine.services.ServedChannels;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executor;

/** Follows the channels that the setup has joined, or a restore has written, until each has caught up once. */
final class FirstCatchUps {
    private final SetupMarks marks;
    private final ServedChannels open;
    private final Map<ChannelId, Wait> waits = new ConcurrentSkipListMap<>();

    /** On the loop only. */
    private static final class Wait {
        final FirstCatchUp catchUp = new FirstCatchUp(Instant::now);
        String reason = "has just been joined";
        boolean isOver;
    }

    FirstCatchUps(SetupMarks marks, ServedChannels open) {
        this.open = open;
        this.marks = marks;
    }

    /** Call this before the channel is joined. It blocks. */
    void add(ChannelId channel) throws IOException {
        marks.catchingUp(channel).set();
        waits.put(channel, new Wait());
    }

    /** Continues the catch-ups of an earlier run, and begins those of restored ledgers. It blocks. */
    void resume(List<ChannelId> stored) throws IOException {
        RestoreMark restored = new RestoreMark(marks.storage());
        for (ChannelId channel : stored) {
            if (restored.isSet()) {
                add(channel);
            } else if (marks.catchingUp(channel).isSet()) {
                waits.put(channel, new Wait());
            }
        }
        restored.clear();
    }

    boolean contains(ChannelId channel) {
        return waits.containsKey(channel);
    }

    /** Call this on the loop, once in each {@link FirstCatchUp#INTERVAL}. */
    void look(PeerNode node, Executor control) {
        // A channel that the peer had left at the time of its backup has no mark.
        open.all().stream()
                .filter(channel -> channel.ledger().conditions().has(Condition.RESTORED))
                .forEach(channel -> waits.computeIfAbsent(channel.id(), id -> new Wait()));
        waits.forEach((id, wait) -> node.channel(id)
                .filter(open -> !wait.isOver)
                .ifPresent(channel -> {
                    Optional<String> reason =
                            wait.catchUp.look(channel, node.membership().self().pkiId(), node.organisation());
                    wait.reason = reason.orElse(wait.reason);
                    wait.isOver = reason.isEmpty();
                    if (wait.isOver) {
                        control.execute(() -> end(id));
                    }
                }));
    }

    private void end(ChannelId channel) {
        open.find(channel).ifPresent(served -> served.ledger().caughtUp());
        marks.catchingUp(channel).clear();
        waits.remove(channel);
    }

    /** A channel that nobody serves yet does not keep clients from the others. On the loop. */
    List<HealthFinding> findings(PeerNode node) {
        boolean hasOther = node.channels().stream().anyMatch(channel -> !contains(channel.id()));
        List<HealthFinding> findings = new ArrayList<>();
        waits.forEach((id, wait) -> {
            if (node.channel(id).isPresent()) {
                HealthFinding finding = Problem.SETTING_UP.in(id, wait.reason);
                findings.add(hasOther && wait.catchUp.isDormant() ? finding.tolerated(finding.severity()) : finding);
            }
        });
        return findings;
    }
}
