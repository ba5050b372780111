package dev.grapevine.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Orders one channel: first come, first served, in blocks cut by number, size and time. On the orderer's thread. */
final class OrderingChannel {
    private static final String STOPPED = "the orderer has stopped";

    private static final Logger log = LoggerFactory.getLogger(OrderingChannel.class);

    private final OrderedChain chain;
    private final SigningIdentity self;
    private final BatchCutter cutter = new BatchCutter();
    private final Scheduler thread;
    private final Alarm timeout;
    private boolean closed;

    /** The transactions of the block that is held back, or null. */
    private @Nullable List<ByteString> held;

    private long heldBytes;

    OrderingChannel(OrderedChain chain, SigningIdentity self, Scheduler thread) {
        this.chain = chain;
        this.self = self;
        this.thread = thread;
        this.timeout = new Alarm(thread);
    }

    OrderedChain chain() {
        return chain;
    }

    /** Answers when the block of the envelope is on the disk, or at once if there will be none. */
    void order(Submission submission, Consumer<BroadcastResponse> answer) {
        Optional<BroadcastResponse> refusal =
                closed ? Optional.of(unavailable(STOPPED)) : submission.refusal(chain.rules(), thread.wallTime());
        PendingEnvelope pending = new PendingEnvelope(submission.entry(), submission.size(), answer);
        if (refusal.isPresent()) {
            answer.accept(refusal.get());
        } else if (held != null) {
            answer.accept(addTo(held, submission));
        } else if (submission.isUpdate()) {
            configure(submission.envelope(), pending);
        } else {
            cutter.add(pending, chain.rules().batch()).forEach(this::write);
            armTimeout();
        }
    }

    /** Collects all further transactions for one block, and acknowledges them before they are on the disk. */
    void hold() {
        if (held != null) {
            throw new IllegalStateException(
                    "a block of channel " + chain.rules().channel() + " is already held back");
        }
        flush();
        held = new ArrayList<>();
        heldBytes = 0;
    }

    private BroadcastResponse addTo(List<ByteString> block, Submission submission) {
        if (submission.isUpdate()) {
            return unavailable("a block is held back, so the configuration cannot change");
        }
        if (heldBytes + submission.size() > chain.rules().batch().absoluteMaxBytes()) {
            return unavailable("the block that is held back is full");
        }
        block.add(submission.entry());
        heldBytes += submission.size();
        return Responses.SUCCESS;
    }

    /** Writes the block that is held back, unless it is empty. After a failure the block is still held. */
    void release() {
        try {
            if (held != null && !held.isEmpty()) {
                chain.append(self, held);
            }
            held = null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void flush() {
        if (!cutter.isEmpty()) {
            write(cutter.cut());
        }
        armTimeout();
    }

    /** A configuration update gets a block of its own after everything that came before it. */
    private void configure(Envelope envelope, PendingEnvelope update) {
        flush();
        Verdict<BroadcastRules.Successor> successor = chain.rules().update(envelope);
        if (!successor.isAccepted()) {
            update.done().accept(Responses.of(Status.BAD_REQUEST, successor.rejection()));
            return;
        }
        writing(List.of(update), () -> {
            chain.configure(self, successor.value());
            log.info(
                    "Applied a configuration update: block={} channel={}",
                    chain.height() - 1,
                    chain.rules().channel());
        });
    }

    private void armTimeout() {
        if (cutter.isEmpty()) {
            timeout.cancel();
        } else if (!timeout.isSet()) {
            timeout.set(chain.rules().batch().timeout(), () -> write(cutter.cut()));
        }
    }

    private void write(List<PendingEnvelope> batch) {
        List<ByteString> entries = batch.stream().map(PendingEnvelope::entry).toList();
        writing(batch, () -> chain.append(self, entries));
    }

    private interface Write {
        void run() throws IOException;
    }

    private void writing(List<PendingEnvelope> batch, Write write) {
        BroadcastResponse answer = Responses.SUCCESS;
        try {
            write.run();
        } catch (IOException e) {
            // No client has seen the block, and the next one replaces whatever is on the disk under its number.
            String why = "channel " + chain.rules().channel() + " cannot be written: " + e.getMessage();
            log.error("Cannot store a block: channel={}", chain.rules().channel(), e);
            answer = unavailable(why);
        }
        for (PendingEnvelope transaction : batch) {
            transaction.done().accept(answer);
        }
    }

    private static BroadcastResponse unavailable(String why) {
        return Responses.of(Status.SERVICE_UNAVAILABLE, new Rejection("broken", why));
    }

    /** Refuses the envelopes that still wait for a block, since no more blocks will be cut. */
    void close() {
        closed = true;
        timeout.cancel();
        cutter.cut().forEach(waiting -> waiting.done().accept(unavailable(STOPPED)));
    }
}
