package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.compression.CompressedFrame;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A stream whose peer has proven its identity. */
final class Link implements FrameStream.Listener {
    /** A transfer counts as running for this long after its last progress. */
    private static final Duration TRANSFER_GAP = Duration.ofSeconds(2);

    /** The bytes that a thin line carries in a second. */
    private static final long THIN_LINE = 128 << 10;

    interface Owner {
        /** Reads the scheduler's monotonic clock. */
        long now();

        /** Bulk data has arrived from the peer. */
        void progressed(Link link);

        /** The peer sent a message, for which the intake counts {@code charge} bytes until it is done. */
        void received(Link link, SignedGossipMessage message, int charge);

        /** The peer sent what is no message; the link has been ended for it. */
        void malformed(Link link, String detail);

        /** The link is over, not by us. */
        void ended(Link link, StreamEnd end);
    }

    private enum State {
        /** The link to its peer: written and read. */
        CURRENT,
        /** Another has taken its place; still read for a while, because the peer may think otherwise. */
        RETIRED,
        ENDED
    }

    private final AuthenticatedStream peer;
    private final @Nullable Dial dial;
    private final long since;
    private final OutboundQueue queue;
    private final FrameIntake intake;
    private final BlockCompression compression;
    private final CommCounters counters;
    private final Owner owner;
    private final Runnable resume = this::write;
    private State state = State.CURRENT;
    private long receivingUntil;
    private long sendingUntil;
    private long onItsWayUntil;
    private long slowUntil;
    private long lastMessage;

    /** The time of the first progress since the last complete frame. */
    private @Nullable Long incompleteSince;

    /**
     * @param dial what led to it; null if the peer dialled us
     * @param since when it was established, on the scheduler's monotonic clock
     */
    Link(
            AuthenticatedStream peer,
            @Nullable Dial dial,
            long since,
            OutboundQueue queue,
            FrameIntake intake,
            BlockCompression compression,
            CommCounters counters,
            Owner owner) {
        this.peer = peer;
        this.dial = dial;
        this.since = since;
        this.receivingUntil = since;
        this.sendingUntil = since;
        this.onItsWayUntil = since;
        this.slowUntil = since;
        this.lastMessage = since;
        this.queue = queue;
        this.intake = intake;
        this.compression = compression;
        this.counters = counters;
        this.owner = owner;
    }

    /** Takes the stream over from the handshake. */
    void start() {
        counters.opened();
        peer.stream().authenticated();
        peer.stream().listen(this);
        intake.next();
        write();
    }

    ConnectionInfo remote() {
        return peer.connection();
    }

    PkiId pkiId() {
        return peer.connection().pkiId();
    }

    @Nullable
    Dial dial() {
        return dial;
    }

    boolean isDialled() {
        return dial != null;
    }

    long since() {
        return since;
    }

    OutboundQueue queue() {
        return queue;
    }

    boolean isEnded() {
        return state == State.ENDED;
    }

    void send(Outgoing outgoing) {
        if (state == State.ENDED) {
            counters.dropped(outgoing, "link-ended");
            return;
        }
        queue.add(outgoing);
        write();
    }

    /** Writes no more from here on; what waits goes to the successor. */
    void retire(Link successor) {
        state = State.RETIRED;
        queue.moveTo(successor.queue);
        successor.write();
    }

    /** Becomes the link to its peer again, because its successor did not last. */
    void reinstate() {
        state = State.CURRENT;
        write();
    }

    /** Ends the link in good order; what waits is dropped. */
    void close(String reason) {
        if (state != State.ENDED) {
            end(reason);
            peer.stream().close();
        }
    }

    /** Ends the link in good order, after what waits in the control lane; blocks are dropped. */
    void finish(String reason) {
        if (state == State.CURRENT) {
            queue.drainControl(this::write);
        }
        close(reason);
    }

    private void end(String reason) {
        ended();
        queue.drop(reason);
    }

    private void write() {
        while (state == State.CURRENT && peer.stream().isReady()) {
            Outgoing next = queue.pollForStream(resume);
            if (next == null) {
                return;
            }
            write(next);
        }
    }

    private void write(Outgoing next) {
        SignedGossipMessage message = next.message();
        ByteString frame = compression.sendsTo(remote()) ? message.compressedWire() : message.wire();
        peer.stream().send(frame);
        if (frame.size() >= FrameStream.PROGRESS_BYTES) {
            sendingUntil = owner.now() + TRANSFER_GAP.toNanos();
            long arrival = owner.now() + Duration.ofSeconds(frame.size()).toNanos() / THIN_LINE;
            onItsWayUntil = arrival - onItsWayUntil > 0 ? arrival : onItsWayUntil;
        }
        next.written().accept(this);
        counters.sent(message.size() - frame.size());
    }

    @Override
    public void onReady() {
        write();
    }

    @Override
    public void onProgress() {
        owner.progressed(this);
    }

    /** Notes that bulk data has arrived, and returns whether it continues a running transfer. */
    boolean noteProgress(long now) {
        boolean running = isReceiving(now);
        receivingUntil = now + TRANSFER_GAP.toNanos();
        if (incompleteSince == null) {
            incompleteSince = now;
        } else if (now - incompleteSince >= FrameStream.PROGRESS_INTERVAL.toNanos() / 2) {
            slowUntil = receivingUntil;
        }
        return running;
    }

    void noteMessage(long now) {
        lastMessage = now;
    }

    boolean isSilent(long now, Duration time) {
        return now - lastMessage >= time.toNanos() && !isReceiving(now) && intake.isReading();
    }

    boolean isWithinFrame(long now) {
        return incompleteSince != null && isReceiving(now);
    }

    boolean isReceivingSlowly(long now) {
        return now - slowUntil < 0;
    }

    boolean hasCarriedBulk(long now) {
        return isReceiving(now) || now - sendingUntil < 0;
    }

    boolean mayBeSending(long now) {
        return now - onItsWayUntil < 0;
    }

    boolean isReceiving(long now) {
        return now - receivingUntil < 0;
    }

    @Override
    public void onFrame(ByteString frame) {
        incompleteSince = null;
        if (state == State.ENDED) {
            return;
        }
        if (compression.receivesFrom(remote()) && CompressedFrame.isCompressed(frame)) {
            onCompressed(frame);
            return;
        }
        SignedGossipMessage message;
        try {
            message = peer.stream().parse(frame);
        } catch (MalformedMessageException e) {
            malformed(e);
            return;
        }
        int charge = Math.toIntExact(frame.size() + message.denseBytes());
        intake.begin(charge);
        owner.received(this, message, charge);
        counters.received();
    }

    /** The expanded size is charged before it is allocated. The link is read on meanwhile, so that no probe waits for a worker. */
    private void onCompressed(ByteString frame) {
        CompressedFrame compressed;
        try {
            compressed = CompressedFrame.parse(frame);
        } catch (MalformedMessageException e) {
            malformed(e);
            return;
        }
        int charge = frame.size() + compressed.expandedSize();
        intake.begin(charge);
        compression.expand(compressed, (message, fault) -> {
            if (fault instanceof MalformedMessageException refusal) {
                intake.end(charge);
                malformed(refusal);
            } else if (message == null || state == State.ENDED) {
                intake.end(charge);
            } else {
                owner.received(this, message, charge);
                counters.received();
            }
        });
        intake.next();
    }

    private void malformed(MalformedMessageException fault) {
        if (state != State.ENDED) {
            end("malformed");
            peer.stream().abort("malformed envelope");
        }
        owner.malformed(this, String.valueOf(fault.getMessage()));
    }

    /** The intake, for whoever tells it when a message is done. */
    FrameIntake intake() {
        return intake;
    }

    @Override
    public void onEnd(StreamEnd end) {
        if (state == State.ENDED) {
            return;
        }
        ended();
        owner.ended(this, end);
    }

    private void ended() {
        state = State.ENDED;
        intake.close();
        queue.sent();
        counters.closed();
    }
}
