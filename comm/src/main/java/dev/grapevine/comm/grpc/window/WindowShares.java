package dev.grapevine.comm.grpc.window;

import dev.grapevine.base.memory.Account;
import dev.grapevine.base.memory.Charge;
import dev.grapevine.base.memory.Quota;
import java.time.Duration;

/**
 * Divides one account among the receive windows of all connections. A window grows fourfold whenever half of it arrives within a second. While some
 * window cannot grow, the busy ones shrink to equal shares, and the idle ones to their base. This class is thread-safe.
 */
final class WindowShares {
    static final WindowShares OF_PROCESS = new WindowShares(Account.RECEIVE_WINDOWS.quota());

    /** Half of this is always open, which is what Linux lets one socket have in flight by default. */
    static final int LARGEST = 8 << 20;

    static final long PERIOD = Duration.ofSeconds(1).toNanos();

    /** An idle window is kept for so long if no other one needs the room, because the next block would cost a round trip more. */
    private static final long KEPT = Duration.ofMinutes(1).toNanos();

    private static final int GROWTH = 4;

    private final Quota quota;
    private int holders;
    private boolean wasShort;
    private long shortAt;

    WindowShares(Quota quota) {
        this.quota = quota;
    }

    /** Opens the share of a connection whose window has this size without one. */
    Share open(int base) {
        return new Share(base);
    }

    /** One connection's part. Only that connection's thread calls it. */
    final class Share {
        private final int base;
        private final Charge charge = quota.open();
        private boolean isHolder;
        private int extra;
        private long periodBegan;
        private long bytes;
        private long busyAt;

        private Share(int base) {
            this.base = base;
        }

        /** The bytes by which the window exceeds its base. */
        int extra() {
            return extra;
        }

        /** Counts arriving bytes, and returns whether they have made the connection ask for a larger window. */
        boolean received(int more, long now) {
            if (now - periodBegan >= PERIOD || now - periodBegan < 0) {
                periodBegan = now;
                bytes = 0;
            }
            bytes += more;
            busyAt = bytes >= base / 2 ? now : busyAt;
            if (bytes < (base + extra) / 2 || base + extra >= LARGEST) {
                return false;
            }
            bytes = 0;
            grow(Math.min(LARGEST, GROWTH * (base + extra)) - base, now);
            return true;
        }

        private void grow(int wanted, long now) {
            synchronized (WindowShares.this) {
                holders += isHolder ? 0 : 1;
                isHolder = true;
                long available = charge.bytes() + Math.max(0, quota.limit() - quota.used());
                extra = (int) Math.max(extra, Math.min(wanted, Math.min(available, quota.limit() / holders)));
                charge.add(Math.max(0, extra - charge.bytes()));
                if (extra < wanted && holders > 1) {
                    wasShort = true;
                    shortAt = now;
                    charge.countRefusal();
                }
            }
        }

        /**
         * Shrinks the window if that is due. Call it once in each {@link #PERIOD}.
         *
         * @param occupied the bytes beyond the base that the sender may still use, or that are here and unread. They stay charged
         */
        void review(long now, long occupied) {
            synchronized (WindowShares.this) {
                boolean isShort = wasShort && now - shortAt < 2 * PERIOD;
                if (now - busyAt >= (isShort ? 2 * PERIOD : KEPT)) {
                    leave();
                } else if (isShort && isHolder) {
                    extra = (int) Math.min(extra, quota.limit() / holders);
                }
                charge.release(Math.max(0, charge.bytes() - Math.max(extra, occupied)));
            }
        }

        private void leave() {
            holders -= isHolder ? 1 : 0;
            isHolder = false;
            extra = 0;
        }

        void close() {
            synchronized (WindowShares.this) {
                leave();
                charge.close();
            }
        }
    }
}
