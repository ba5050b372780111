package dev.grapevine.gossip.push;

import dev.grapevine.base.settings.GossipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Gathers messages for a few milliseconds and emits them together, each in as many rounds as configured (Fabric's batching
 * emitter). Whether everybody gets a message is not its business: that is what the pull is for. There is a timer only while
 * something is gathered.
 */
public final class BatchingEmitter {
    /** Gathered bytes that are sent at once whatever the number of messages. */
    private static final long MAX_BYTES = 1 << 26;

    private final Alarm alarm;
    private final SettingValues config;
    private final Consumer<List<PushedMessage>> round;
    private final List<Pending> buffer = new ArrayList<>();
    private long bytes;
    private boolean stopped;

    private static final class Pending {
        private final PushedMessage outgoing;
        private int rounds;

        Pending(PushedMessage outgoing, int rounds) {
            this.outgoing = outgoing;
            this.rounds = rounds;
        }
    }

    /** @param round sends what takes part in one round */
    public BatchingEmitter(Scheduler scheduler, SettingValues config, Consumer<List<PushedMessage>> round) {
        this.alarm = new Alarm(scheduler);
        this.config = config;
        this.round = round;
    }

    /** Takes a message; emits at once if enough have gathered. */
    public void add(PushedMessage outgoing) {
        if (stopped) {
            return;
        }
        buffer.add(new Pending(outgoing, config.get(GossipKeys.PROPAGATE_ITERATIONS)));
        bytes += outgoing.message().size();
        if (buffer.size() >= config.get(GossipKeys.MAX_PROPAGATION_BURST_SIZE) || bytes >= MAX_BYTES) {
            emit();
        }
        arm();
    }

    /** How many messages wait. */
    public int size() {
        return buffer.size();
    }

    /** Forgets what has gathered and takes nothing more. */
    public void stop() {
        stopped = true;
        buffer.clear();
        alarm.cancel();
    }

    private void emit() {
        List<PushedMessage> batch = new ArrayList<>();
        buffer.forEach(pending -> {
            pending.rounds--;
            batch.add(pending.outgoing);
        });
        boolean tooMuch = bytes >= MAX_BYTES;
        buffer.removeIf(pending -> tooMuch || pending.rounds == 0);
        bytes = buffer.stream()
                .mapToLong(pending -> pending.outgoing.message().size())
                .sum();
        alarm.cancel();
        round.accept(batch);
    }

    private void arm() {
        if (!alarm.isSet() && !buffer.isEmpty() && !stopped) {
            alarm.set(config.get(GossipKeys.MAX_PROPAGATION_BURST_LATENCY), () -> {
                emit();
                arm();
            });
        }
    }
}
