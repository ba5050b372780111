package dev.grapevine.comm;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.proto.Capability;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One run of the symmetric handshake (fabric-protocol.md 4.4): both sides send a signed ConnEstablish at once, and each checks
 * the other's. The message names the certificate its sender presented in TLS, so a recorded one is of no use on another
 * connection, and nobody can stand in the middle. A stream that fails is ended here.
 *
 * <p>The other side may be done before we are, and may then end the stream in good order: because we are only a probe, or
 * because two dials have met. Who it is does not depend on that, so the check goes on; whoever takes the stream over learns
 * of the end.
 */
final class Handshake implements FrameStream.Listener {
    /**
     * The parts of a node that all its handshakes share.
     *
     * @param turns in which introductions are examined
     * @param maxBytes of an introduction
     */
    record Terms(
            PkiId self,
            OwnIntroduction introduction,
            IdentityStore identities,
            Scheduler scheduler,
            Workers workers,
            SerialQueue turns,
            int maxBytes,
            Duration timeout) {}

    static final String TIMED_OUT = "handshake-timeout";

    private final Terms terms;
    private final FrameStream stream;
    private final Consumer<Verdict<AuthenticatedStream>> done;
    private final Alarm deadline;
    private @Nullable Runnable turn;
    private boolean heard;
    private boolean over;

    private Handshake(Terms terms, FrameStream stream, Consumer<Verdict<AuthenticatedStream>> done) {
        this.terms = terms;
        this.stream = stream;
        this.done = done;
        this.deadline = new Alarm(terms.scheduler);
    }

    /**
     * Shakes hands over a stream that has just been opened.
     *
     * @param probe whether to tell the other side that we will hang up afterwards
     * @param timeout how long the other side may take to introduce itself
     * @param done called once, and not before this method returns: at the timeout, or when the other side's introduction has been
     *     examined. It must take the stream over if it is given one
     */
    static Handshake begin(
            Terms terms,
            FrameStream stream,
            boolean probe,
            Duration timeout,
            Consumer<Verdict<AuthenticatedStream>> done) {
        Handshake handshake = new Handshake(terms, stream, done);
        handshake.start(probe, timeout);
        return handshake;
    }

    private void start(boolean probe, Duration timeout) {
        deadline.set(
                timeout, () -> fail(TIMED_OUT, "the handshake was not completed within " + timeout.toMillis() + " ms"));
        stream.listen(this);
        // The other side's introduction is read only afterwards, so that ours is the first frame. Without a signature,
        // the deadline ends the stream.
        terms.introduction.message(stream.localTlsHash(), probe).then(ours -> {
            if (!over) {
                stream.send(ours.wire());
                stream.request(1);
            }
        });
    }

    @Override
    public void onFrame(ByteString frame) {
        if (over || heard) {
            return;
        }
        heard = true;
        // The other side has done its part. If this node is slow, a new handshake would make it slower.
        deadline.cancel();
        if (frame.size() > terms.maxBytes) {
            fail(
                    "too-much-before-handshake",
                    "the first message has " + frame.size() + " bytes, which exceeds the limit of " + terms.maxBytes);
            return;
        }
        terms.turns.take(end -> {
            turn = end;
            if (over) {
                endTurn();
            } else {
                failingOnException(() -> examine(frame));
            }
        });
    }

    private void examine(ByteString frame) {
        Introduction.Examiner examiner = new Introduction.Examiner(
                terms.self,
                terms.identities,
                !stream.localTlsHash().isEmpty(),
                stream.remoteTlsHash(),
                terms.scheduler.wallTime());
        terms.workers.submit(true, () -> examiner.examine(frame), (verdict, failure) -> {
            endTurn();
            failingOnException(() -> examined(
                    verdict == null ? Verdict.rejected("unreadable-introduction", String.valueOf(failure)) : verdict));
        });
    }

    /** No deadline runs any more, so a step that throws must end the handshake, or all later handshakes would wait for its turn to end. */
    private void failingOnException(Runnable step) {
        terms.scheduler.attempt(() -> {
            try {
                step.run();
            } catch (RuntimeException e) {
                fail("handshake-failed", e.toString());
                throw e;
            }
        });
    }

    private void endTurn() {
        Runnable end = turn;
        turn = null;
        if (end != null) {
            end.run();
        }
    }

    private void examined(Verdict<Introduction> verdict) {
        if (over) {
            return;
        }
        Verdict<AuthenticatedStream> proven = verdict.then(introduction -> terms.identities
                .put(introduction.identity().pkiId(), introduction.identity().serialized(), terms.scheduler.wallTime())
                .map(identity -> new AuthenticatedStream(
                        stream,
                        connection(introduction),
                        introduction.conn().getProbe(),
                        Capability.dialBack(introduction.conn()))));
        if (proven.isAccepted()) {
            conclude(proven);
        } else {
            fail(proven.rejection());
        }
    }

    private ConnectionInfo connection(Introduction introduction) {
        ValidIdentity identity = introduction.identity();
        return new ConnectionInfo(
                identity.pkiId(),
                identity.serialized(),
                identity.mspId(),
                introduction.message().envelope().getPayload(),
                introduction.message().envelope().getSignature(),
                Capability.revision(introduction.conn()),
                stream.remoteAddress());
    }

    /** Whether the other side has introduced itself, and waits for us. */
    boolean hasHeard() {
        return heard;
    }

    void fail(String reason, String detail) {
        fail(new Rejection(reason, detail));
    }

    private void fail(Rejection why) {
        if (!over) {
            stream.abort(why.reason());
            conclude(Verdict.rejected(why));
        }
    }

    private void conclude(Verdict<AuthenticatedStream> verdict) {
        over = true;
        deadline.cancel();
        endTurn();
        done.accept(verdict);
    }

    @Override
    public void onReady() {
        // The one frame we send fits any stream's buffer.
    }

    @Override
    public void onEnd(StreamEnd end) {
        boolean saidAll = heard && end.clean();
        if (!over && !saidAll) {
            conclude(
                    end.reason().equals(Rejection.UNKNOWN_ORGANISATION)
                            ? Verdict.rejected(Rejection.UNKNOWN_ORGANISATION, "it shares no channel with this peer")
                            : Verdict.rejected(
                                    "handshake-ended", "the stream was closed during the handshake: " + end.detail()));
        }
    }
}
