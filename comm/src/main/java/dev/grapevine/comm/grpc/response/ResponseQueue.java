package dev.grapevine.comm.grpc.response;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Lets calls wait for the memory of their responses, which gRPC copies to direct buffers for each client. This class is
 * thread-safe.
 *
 * <p>Calls are served in order, but no host or connection gets all free memory, so slow clients leave room for the others.
 * A call is ended only if its client has stopped reading and waiting calls need its memory.
 *
 * <p>One host may use three quarters of what other hosts are not using, and one connection half of what its host has
 * left. While calls wait, stalled clients may keep half of the account, or less if one response needs more than the
 * other half. A client counts as stalled after 5 s, and during evictions after 1 s.
 */
public final class ResponseQueue {
    /** A response up to this size does not queue, unless the account is full or its client is behind. */
    static final int SMALL = 16 << 10;

    /** A client is stalled once so many checks in a row have found no progress. */
    static final int STALLED_CHECKS = 20;

    /** The same after an eviction, because hundreds of further stalled clients may be ahead of the healthy ones. */
    static final int HURRIED_CHECKS = 4;

    private static final long CHECK_MILLIS = 250;

    private static final Rejection STALLED = new Rejection(
            "unread-answer", "it has stopped reading, and other clients were waiting for the memory of its response");

    private static final ResponseQueue OF_PROCESS = new ResponseQueue(
            Account.LARGE_RESPONSES.quota(),
            CompletableFuture.delayedExecutor(CHECK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));

    private final Quota quota;
    private final Executor timer;
    private final Set<Call> waiting = new LinkedHashSet<>();
    private final Set<Call> holders = new LinkedHashSet<>();

    /** The bytes of each host and connection. Stalled calls do not count, so that they cannot lock out their siblings. */
    private final Map<Object, Long> shares = new HashMap<>();

    /** The bytes of the calls that were admitted ahead of their turn. */
    private long overtaking;

    private boolean isCheckScheduled;
    private int hurriedFor;

    /** @param timer runs a task after the interval between two checks */
    public ResponseQueue(Quota quota, Executor timer) {
        this.quota = quota;
        this.timer = timer;
    }

    public static ResponseQueue ofProcess() {
        return OF_PROCESS;
    }

    /** Returns the reservation of a new call, which has to be closed. */
    public Call open(Recipient recipient) {
        return new Call(recipient);
    }

    /** Makes a change, and then wakes the calls that have found room. */
    private void update(Runnable change) {
        List<Runnable> admitted;
        synchronized (this) {
            change.run();
            admitted = admit();
        }
        admitted.forEach(Runnable::run);
    }

    /** Calls overtake a response that does not fit only with the part of the account that it will not need. */
    private List<Runnable> admit() {
        List<Runnable> admitted = new ArrayList<>();
        Set<Object> full = new HashSet<>();
        long blocked = 0;
        for (Iterator<Call> calls = waiting.iterator(); calls.hasNext(); ) {
            Call call = calls.next();
            if ((blocked > 0 && blocked + overtaking + call.wanted > quota.limit()) || !fitsShares(call, full)) {
                continue;
            }
            if (fitsAccount(call.wanted) && call.charge.tryAdd(call.wanted)) {
                calls.remove();
                call.grant(blocked > 0);
                admitted.add(call.wake);
            } else if (blocked == 0) {
                blocked = call.wanted;
            }
        }
        scheduleCheck();
        return admitted;
    }

    private boolean fitsAccount(long bytes) {
        return quota.used() == 0 || quota.used() + bytes <= quota.limit();
    }

    /**
     * A host may use three quarters of what other hosts are not using, and a connection half of what its host has left.
     *
     * @param full the hosts and connections in which an earlier call is waiting
     */
    private boolean fitsShares(Call call, Set<Object> full) {
        Object host = call.recipient.host();
        Object connection = call.recipient.connection();
        if (full.contains(host) || full.contains(connection)) {
            return false;
        }
        long ofHost = shares.getOrDefault(host, 0L);
        long ofConnection = shares.getOrDefault(connection, 0L);
        long leftToHost = (quota.limit() - quota.used() + ofHost) / 4 * 3 - ofHost;
        if (ofConnection > 0 && ofConnection + call.wanted > (leftToHost + ofConnection) / 2) {
            full.add(connection);
            return false;
        }
        if (ofHost > 0 && call.wanted > leftToHost) {
            full.add(host);
            return false;
        }
        return true;
    }

    private void scheduleCheck() {
        if (!isCheckScheduled && (hurriedFor > 0 || !waiting.isEmpty() || !holders.isEmpty())) {
            isCheckScheduled = true;
            timer.execute(this::check);
        }
    }

    /** Checks are counted instead of seconds, so that a pause of this process is not blamed on its clients. */
    private void check() {
        List<Call> evicted = new ArrayList<>();
        update(() -> {
            isCheckScheduled = false;
            List.copyOf(holders).forEach(Call::checkProgress);
            evicted.addAll(inTheWay());
            evicted.forEach(holders::remove);
            hurriedFor = evicted.isEmpty() ? Math.max(0, hurriedFor - 1) : STALLED_CHECKS;
        });
        evicted.forEach(call -> call.recipient.end().accept(STALLED));
    }

    /** While calls wait, stalled ones may keep half of the account, or less if a response needs more than the rest. */
    private List<Call> inTheWay() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        long largest = waiting.stream().mapToLong(call -> call.wanted).max().orElseThrow();
        long tolerated = Math.min(quota.limit() / 2, quota.limit() - largest);
        List<Call> stalled = holders.stream()
                .filter(call -> call.isStalled)
                .sorted(Comparator.comparingLong(call -> call.idleChecks))
                .toList();
        List<Call> excess = new ArrayList<>();
        for (Call call : stalled) {
            tolerated -= call.charge.bytes();
            if (tolerated < 0) {
                excess.add(call);
            }
        }
        return excess;
    }

    /** A reservation, with the methods by which the transport reports on its call. */
    public final class Call implements Reservation, AutoCloseable {
        private final Recipient recipient;
        private final Charge charge = quota.open();
        private volatile boolean isUsed;
        private volatile boolean isClosed;

        /** Whether the last response did not leave at once. */
        private volatile boolean isBehind;

        private volatile long wanted;
        private Runnable wake = () -> {};
        private boolean isSent;
        private boolean isStalled;
        private long idleChecks;
        private long inShares;
        private long outOfTurn;

        private Call(Recipient recipient) {
            this.recipient = recipient;
        }

        @Override
        public boolean tryReserve(long bytes, Runnable then) {
            isUsed = true;
            if (bytes <= SMALL && !isBehind && fitsAccount(bytes)) {
                return true;
            }
            List<Runnable> admitted;
            boolean isReserved;
            synchronized (ResponseQueue.this) {
                isBehind = false;
                // gRPC discards the responses of a call that has ended.
                if (isClosed || (!isSent && charge.bytes() >= bytes)) {
                    return true;
                }
                release();
                wanted = bytes;
                wake = () -> {};
                waiting.add(this);
                admitted = admit();
                isReserved = !isWaiting();
                if (!isReserved) {
                    wake = then;
                    quota.countRefusal();
                }
            }
            admitted.forEach(Runnable::run);
            return isReserved;
        }

        @Override
        public boolean isWaiting() {
            return wanted > 0;
        }

        @Override
        public void releaseUnused() {
            if (isWaiting() || charge.bytes() > 0) {
                update(() -> {
                    if (!isSent) {
                        release();
                    }
                });
            }
        }

        /** Charges the bytes that the client has yet to read. Returns false, and charges nothing, unless the call reserves its memory here. */
        public boolean sent(long bytes) {
            if (!isUsed) {
                return false;
            }
            synchronized (ResponseQueue.this) {
                if (isWaiting() || isClosed) {
                    return false;
                }
                idleChecks = isSent ? idleChecks : 0;
                isSent = true;
                isBehind = true;
                charge.add(Math.max(0, bytes - charge.bytes()));
                updateShares();
                holders.add(this);
                scheduleCheck();
                return true;
            }
        }

        /** Notes that the client has read what was sent. */
        public void read() {
            if (charge.bytes() > 0) {
                update(() -> {
                    if (isSent) {
                        release();
                    }
                });
            }
        }

        @Override
        public void close() {
            isClosed = true;
            if (isUsed) {
                update(this::release);
            }
        }

        private void grant(boolean overtakes) {
            holders.add(this);
            outOfTurn = overtakes ? wanted : 0;
            overtaking += outOfTurn;
            wanted = 0;
            updateShares();
        }

        private void release() {
            overtaking -= outOfTurn;
            outOfTurn = 0;
            waiting.remove(this);
            holders.remove(this);
            charge.release(charge.bytes());
            wanted = 0;
            idleChecks = 0;
            isSent = false;
            isStalled = false;
            updateShares();
        }

        private void checkProgress() {
            if (!isSent) {
                // The call may be waiting for an archive that hangs.
                idleChecks++;
                if (idleChecks >= STALLED_CHECKS) {
                    release();
                }
                return;
            }
            idleChecks = recipient.hasRead().getAsBoolean() ? 0 : idleChecks + 1;
            isStalled = idleChecks >= (hurriedFor > 0 ? HURRIED_CHECKS : STALLED_CHECKS);
            updateShares();
        }

        private void updateShares() {
            long change = (isStalled ? 0 : charge.bytes()) - inShares;
            if (change != 0) {
                inShares += change;
                for (Object holder : List.of(recipient.host(), recipient.connection())) {
                    shares.merge(holder, change, Long::sum);
                    shares.remove(holder, 0L);
                }
            }
        }
    }
}
