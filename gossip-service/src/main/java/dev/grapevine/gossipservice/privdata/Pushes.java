package dev.grapevine.gossipservice.privdata;

import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.proto.SignedGossipMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;

/**
 * Pushes write sets until enough members have stored them, and replaces the members that fail or are late. On the loop only.
 *
 * <p>A receiver is late after 500 ms plus a second per megabyte, or after half of the timeout if that comes first. For
 * the next 10 s, it is the endorser's last choice.
 *
 * <p>A push overtakes the blocks in the queue, but not one that is being sent, which takes seconds on a full line. So a required copy gets more time
 * while its receiver reports arriving data, unless the pushes themselves may be the load.
 */
public final class Pushes {
    /** A member is late after this time, plus the time that the write set takes at 1 MB/s. */
    private static final Duration LATE = Duration.ofMillis(500);

    private static final long NANOS_PER_BYTE = 1000;

    /** The copies that are not required get this time, so that they usually arrive before their block and need not be pulled. */
    private static final Duration OPTIONAL_WAIT = Duration.ofMillis(250);

    /** A push that waits behind a block gets so many timeouts in all. */
    private static final int MOST_TIMEOUTS = 4;

    /** A thin line carries so many bytes of pushes in a second, so they alone cause no timeout. */
    private static final long LIGHT_LOAD = 128 << 10;

    private static final Duration FAILURE_MEMORY = Duration.ofSeconds(10);

    /**
     * Go peers ask for no set that some other peer will have removed in ten blocks (btlPullMargin), and a peer that is behind gives up sooner.
     */
    private static final long SOON_BLOCKS = 100;

    private final Scheduler scheduler;
    private final ChannelMembers members;
    private final Duration timeout;
    private final Map<RemotePeer, Long> failedAt = new HashMap<>();

    /** The bytes that each member has yet to acknowledge. */
    private final Map<RemotePeer, Long> unacknowledged = new HashMap<>();

    public Pushes(Scheduler scheduler, ChannelMembers members, SettingValues config) {
        this.scheduler = scheduler;
        this.members = members;
        Duration configured = config.get(PrivateDataKeys.PUSH_ACK_TIMEOUT);
        this.timeout =
                configured.compareTo(Duration.ZERO) > 0 ? configured : PrivateDataKeys.PUSH_ACK_TIMEOUT.defaultValue();
    }

    /** Whether Go peers depend on pushes for a collection, because they may never pull its write sets. */
    public static boolean expiresSoon(long blocksToLive) {
        return blocksToLive != 0 && Long.compareUnsigned(blocksToLive, SOON_BLOCKS) <= 0;
    }

    Duration timeout() {
        return timeout;
    }

    public boolean isHealthy(RemotePeer member) {
        Long failed = failedAt.get(member);
        return (failed == null || isForgotten(failed)) && !members.isCutOff(member);
    }

    private boolean isForgotten(long failed) {
        return scheduler.nanoTime() - failed > FAILURE_MEMORY.toNanos();
    }

    private void noteFailure(RemotePeer member) {
        failedAt.values().removeIf(this::isForgotten);
        failedAt.put(member, scheduler.nanoTime());
    }

    /**
     * Sends a write set to the first {@code maxPeerCount} candidates, and to further ones while required copies are missing.
     *
     * @param candidates members of the collection, the healthy ones first
     * @param done told the outcome once
     */
    public void push(
            SignedGossipMessage message,
            List<RemotePeer> candidates,
            StaticCollectionConfig collection,
            Consumer<Copies> done) {
        Push push = new Push(message, candidates, collection.getRequiredPeerCount(), done);
        for (RemotePeer member : candidates.subList(0, Math.min(collection.getMaximumPeerCount(), candidates.size()))) {
            if (isHealthy(member) || push.lacksReceivers()) {
                push.sendTo(member, 1);
            } else {
                members.send(message, member);
            }
        }
        push.advance();
    }

    private final class Push {
        private final SignedGossipMessage message;
        private final List<RemotePeer> candidates;
        private final Deque<RemotePeer> untried;
        private final int required;
        private final Consumer<Copies> done;
        private final long begun = scheduler.nanoTime();
        private final Alarm end = new Alarm(scheduler);

        /** The receivers that have neither responded nor become late. */
        private final Set<RemotePeer> expected = new HashSet<>();

        private int inFlight;
        private int copies;
        private String failure = "";
        private boolean finished;

        Push(SignedGossipMessage message, List<RemotePeer> candidates, int required, Consumer<Copies> done) {
            this.message = message;
            this.candidates = candidates;
            this.untried = new ArrayDeque<>(candidates);
            this.required = required;
            this.done = done;
        }

        boolean lacksReceivers() {
            return copies + expected.size() < required;
        }

        private long nanosLeft(int timeouts) {
            return begun + timeouts * timeout.toNanos() - scheduler.nanoTime();
        }

        /** @param timeouts after which this attempt ends, counted from the start of the push */
        void sendTo(RemotePeer member, int timeouts) {
            untried.remove(member);
            expected.add(member);
            inFlight++;
            unacknowledged.merge(member, (long) message.size(), Long::sum);
            long usual = LATE.toNanos() + message.size() * NANOS_PER_BYTE;
            Alarm late = new Alarm(scheduler);
            late.set(Duration.ofNanos(Math.min(usual, timeout.toNanos() / 2)), () -> giveUp(member));
            members.push(message, List.of(member), Duration.ofNanos(nanosLeft(timeouts)), stored -> {
                late.cancel();
                inFlight--;
                boolean isLight = unacknowledged.getOrDefault(member, 0L) <= LIGHT_LOAD;
                unacknowledged.merge(member, (long) -message.size(), Long::sum);
                unacknowledged.remove(member, 0L);
                if (stored.count() > 0) {
                    count(member);
                } else if (isLight && deservesMoreTime(member, timeouts)) {
                    // The second copy has the same nonce, so the acknowledgement of either counts.
                    sendTo(member, timeouts + 1);
                } else {
                    failure = failure.isEmpty() ? stored.failure() : failure;
                    giveUp(member);
                }
            });
        }

        private boolean deservesMoreTime(RemotePeer member, int timeouts) {
            return copies < required
                    && timeouts < MOST_TIMEOUTS
                    && nanosLeft(timeouts) <= 0
                    && nanosLeft(timeouts + 1) > 0
                    && members.isReceiving(member, timeout);
        }

        private void count(RemotePeer member) {
            copies++;
            expected.remove(member);
            failedAt.remove(member);
            advance();
        }

        private void giveUp(RemotePeer member) {
            if (expected.remove(member)) {
                noteFailure(member);
            }
            advance();
        }

        void advance() {
            if (finished) {
                return;
            }
            while (lacksReceivers() && !untried.isEmpty() && nanosLeft(1) > 0) {
                sendTo(untried.element(), 1);
            }
            if (inFlight == 0 || (copies >= required && expected.isEmpty())) {
                finish();
            } else if (copies >= required) {
                end.setAtLatest(OPTIONAL_WAIT, this::finish);
            }
        }

        private void finish() {
            finished = true;
            end.cancel();
            if (copies < required) {
                candidates.forEach(member -> members.withdraw(message, member));
            }
            done.accept(new Copies(copies, failure));
        }
    }
}
