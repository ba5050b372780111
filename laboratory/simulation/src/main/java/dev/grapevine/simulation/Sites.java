package dev.grapevine.simulation;

import dev.grapevine.state.OrdererEndpoint;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Places peers and orderers at far sites, each of which has one line for all its traffic. All others are at the main site. The peers of a site
 * share this state, so such a network needs a single lane.
 */
public final class Sites {
    /** A frame of up to this size slips in between the large ones, and is not counted. */
    private static final int PACKET = 1_500;

    private final LongSupplier clock;
    private final Map<String, Line> lines = new HashMap<>();

    /** A site's line, which carries one frame after the other in each direction. */
    public static final class Line {
        private final long latency;
        private double bitsASecond;
        private long outFreeAt;
        private long inFreeAt;
        private long carried;
        private long inBusySince;
        private long longestSaturation;

        public Line(Duration roundTrip, double bitsASecond) {
            this.latency = roundTrip.toNanos() / 2;
            this.bitsASecond = bitsASecond;
        }

        /** Sets the rate for the frames that are sent from now on. */
        public void setRate(double newBitsASecond) {
            bitsASecond = newBitsASecond;
        }

        /** Returns the bytes of both directions since the last call. */
        public long takeCarried() {
            long bytes = carried;
            carried = 0;
            return bytes;
        }

        /** Returns the longest time for which frames have entered the site without a pause. */
        public Duration longestSaturation() {
            return Duration.ofNanos(longestSaturation);
        }

        private void carryIn(int bytes, long now) {
            inBusySince = now > inFreeAt ? now : inBusySince;
            inFreeAt = carry(inFreeAt, bytes, now);
            longestSaturation = Math.max(longestSaturation, inFreeAt - inBusySince);
        }

        private long carry(long freeAt, int bytes, long now) {
            carried += bytes;
            return Math.max(now, freeAt) + (long) (8e9 * bytes / bitsASecond);
        }
    }

    Sites(LongSupplier clock) {
        this.clock = clock;
    }

    public void place(SimulatedPeer peer, Line line) {
        lines.put(peer.address(), line);
    }

    public void place(OrdererEndpoint orderer, Line line) {
        lines.put(orderer.address(), line);
    }

    /** Returns the time that the lines add to a frame which is sent now. */
    Duration cross(String from, String to, int bytes) {
        Line out = lines.get(from);
        Line in = lines.get(to);
        if (Objects.equals(out, in)) {
            return Duration.ZERO;
        }
        long now = clock.getAsLong();
        long done = now;
        if (out != null && bytes > PACKET) {
            out.outFreeAt = out.carry(out.outFreeAt, bytes, now);
            done = out.outFreeAt;
        }
        if (in != null && bytes > PACKET) {
            in.carryIn(bytes, now);
            done = Math.max(done, in.inFreeAt);
        }
        return Duration.ofNanos(done - now + Math.max(out == null ? 0 : out.latency, in == null ? 0 : in.latency));
    }

    /** Returns the line of the site at which an address stands; empty for the main site. */
    public Optional<Line> lineOf(String address) {
        return Optional.ofNullable(lines.get(address));
    }
}
