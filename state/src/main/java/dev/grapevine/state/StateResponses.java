package dev.grapevine.state;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DROPPED;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.Payload;

/**
 * Takes in the answers to our state requests (fabric-protocol.md 10.5).
 *
 * <p>An answer counts only if we asked this very peer, and only for the blocks we asked for, without a hole; it may be shorter than
 * asked, and a Go peer that has joined with a snapshot leaves out those before its first. Blocks that came another way meanwhile are not verified again.
 * Private data is passed on only with a block that has been verified, whose hashes then vouch for it.
 */
final class StateResponses {
    /** Blocks in an answer that took about one round trip. */
    private static final int SHORT = 2;

    private final StateContext context;
    private final RangeTable table;
    private final BlockPipeline blocks;
    private final BlockAttachments attachments;
    private final BlockSize size;
    private final PushDelay delay;
    private final Runnable onProgress;
    private long bytesInVerification;

    /** @param onProgress told when an answer has been dealt with and there is room for new requests */
    StateResponses(
            BlockPipeline blocks,
            BlockAttachments attachments,
            RangeTable table,
            BlockSize size,
            PushDelay delay,
            Runnable onProgress) {
        this.context = blocks.context;
        this.blocks = blocks;
        this.attachments = attachments;
        this.table = table;
        this.size = size;
        this.delay = delay;
        this.onProgress = onProgress;
    }

    /** Takes an answer; false if this peer was asked nothing with this nonce. */
    boolean handle(PkiId sender, long nonce, List<Payload> payloads) {
        long now = context.scheduler().nanoTime();
        long bytes = payloads.stream().mapToLong(each -> each.getData().size()).sum();
        Fetch fetch = table.of(sender, nonce);
        if (fetch != null) {
            table.answered(fetch, now);
            fetch.source().answered(fetch, payloads.size(), bytes, now);
            if (payloads.size() <= SHORT) {
                delay.answeredIn(now - fetch.sentAt());
            }
        } else {
            fetch = table.closedOf(sender, nonce);
            if (fetch == null) {
                return false;
            }
            // A late response has cost its time on the link, and the next one may be just as late.
            if (!fetch.acceptsResponse() || payloads.stream().noneMatch(this::isWanted)) {
                GOSSIP_DROPPED.in(context.meters(), "late-state-response").increment();
                return true;
            }
        }
        fetch.responded();
        take(fetch, payloads, bytes, now);
        onProgress.run();
        return true;
    }

    private boolean isWanted(Payload payload) {
        return blocks.admission.wants(payload.getSeqNum()) && !table.isVerifying(payload.getSeqNum());
    }

    private void take(Fetch fetch, List<Payload> payloads, long bytes, long now) {
        Source source = fetch.source();
        if (payloads.isEmpty()) {
            source.score().silent(now);
            return;
        }
        Verdict<BlockRange> contained = contained(fetch.range(), payloads);
        if (!contained.isAccepted()) {
            source.score().lied(now);
            context.rejections().report(source.peer(), contained.rejection());
            return;
        }
        if (contained.value().first() != fetch.range().first()) {
            source.score().silent(now);
        }
        size.seen(payloads.size(), bytes);
        if (blocks.buffer.hasBytes(bytes + bytesInVerification)
                || contained.value().contains(blocks.buffer.next())) {
            long attached = payloads.stream()
                    .flatMap(each -> each.getPrivateDataList().stream())
                    .mapToLong(ByteString::size)
                    .sum();
            new Answer(source, contained.value(), bytes + attached).verify(payloads);
        } else {
            blocks.admission.refuse("full");
        }
    }

    /** The range the payloads make up, if it is part of what was asked. */
    static Verdict<BlockRange> contained(BlockRange asked, List<Payload> payloads) {
        long first = payloads.get(0).getSeqNum();
        for (int index = 0; index < payloads.size(); index++) {
            long number = payloads.get(index).getSeqNum();
            if (number != first + index || !asked.contains(number)) {
                return Verdict.rejected(
                        "state-response-out-of-range",
                        "blocks " + asked + " were requested, but element " + index + " of the response is block "
                                + Long.toUnsignedString(number));
            }
        }
        return Verdict.accepted(new BlockRange(first, first + payloads.size() - 1));
    }

    /** One answer while its blocks are being verified, all at once. */
    private final class Answer {
        private final Source source;
        private final BlockRange range;
        private final long bytes;
        private int open;
        private boolean spoiled;

        Answer(Source source, BlockRange range, long bytes) {
            this.source = source;
            this.range = range;
            this.bytes = bytes;
        }

        void verify(List<Payload> payloads) {
            List<Payload> wanted =
                    payloads.stream().filter(StateResponses.this::isWanted).toList();
            if (wanted.isEmpty()) {
                source.score().delivered();
                return;
            }
            table.verifying(range);
            bytesInVerification += bytes;
            context.waiting().take(bytes);
            open = wanted.size();
            wanted.forEach(this::verify);
        }

        /** A block that waits for a configuration no longer counts as part of the answer, so it must not keep its private data in memory. */
        private void verify(Payload payload) {
            boolean[] held = {false};
            List<ByteString> attached = new ArrayList<>(payload.getPrivateDataList());
            Runnable whenHeld = () -> {
                held[0] = true;
                attached.clear();
                context.scheduler().execute(this::closeOne);
            };
            blocks.verify(BlockSource.STATE_TRANSFER, payload.getSeqNum(), payload.getData(), whenHeld, verdict -> {
                context.scheduler().attempt(() -> take(verdict, attached));
                if (!held[0]) {
                    closeOne();
                } else if (!(verdict instanceof BlockVerdict.Verified)) {
                    onProgress.run();
                }
            });
        }

        private void take(BlockVerdict verdict, List<ByteString> attached) {
            if (verdict instanceof BlockVerdict.Verified verified) {
                if (!attached.isEmpty()) {
                    context.scheduler().attempt(() -> attachments.received(source.peer(), verified.block(), attached));
                }
                blocks.addTransferred(verified.block(), source.peer());
            } else if (verdict instanceof BlockVerdict.Refused refused) {
                refused(refused);
            }
        }

        private void refused(BlockVerdict.Refused refused) {
            if (!spoiled) {
                spoiled = true;
                source.score().lied(context.scheduler().nanoTime());
                context.rejections().report(source.peer(), refused.why());
            }
        }

        private void closeOne() {
            open--;
            if (open == 0) {
                table.verified(range);
                bytesInVerification -= bytes;
                context.waiting().release(bytes);
                if (!spoiled) {
                    source.score().delivered();
                }
                onProgress.run();
            }
        }
    }
}
