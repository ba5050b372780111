package dev.grapevine.state;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_DROPPED;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.base.time.Call;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.RequestQueue;
import dev.grapevine.proto.SignedGossipMessage;
import java.util.List;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.Payload;
import org.hyperledger.fabric.protos.gossip.RemoteStateRequest;
import org.hyperledger.fabric.protos.gossip.RemoteStateResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers state requests from the ledger (fabric-protocol.md 10.6), always, whether or not we make any ourselves and even when the
 * channel has halted. Blocks are served as they are stored, with the private data that the requester may have and that fits.
 */
final class StateServer {
    /** Half of Fabric's largest message, so that a response always passes. A single larger block goes alone. */
    static final long MAX_RESPONSE_BYTES = 50L << 20;

    /** A request may span this many blocks, whatever the batch size, if it is content with {@link #LONG_RESPONSE_BYTES}. */
    static final int LONG_RANGE = 256;

    /** An answer to a request that is longer than Fabric's: short enough to be verified while the next one travels. */
    static final long LONG_RESPONSE_BYTES = 1L << 20;

    private record Waiting(PkiId peer, long nonce, RemoteStateRequest request, Consumer<SignedGossipMessage> respond) {}

    private final Logger log = LoggerFactory.getLogger(StateServer.class);
    private final StateContext context;
    private final SettingValues config;
    private final Ledger ledger;
    private final BlockAttachments attachments;
    private final RequestQueue<Waiting> queue;

    /** A slow archive must not delay the peers that ask for recent blocks. */
    private final RequestQueue<Waiting> forArchived;

    StateServer(StateContext context, SettingValues config, Ledger ledger, BlockAttachments attachments) {
        this.context = context;
        this.config = config;
        this.ledger = ledger;
        this.attachments = attachments;
        Meters.Counter superseded = GOSSIP_DROPPED.in(context.meters(), "state-request-superseded");
        this.queue = new RequestQueue<>(config.get(StateTransferKeys.CHANNEL_SIZE), this::read, superseded);
        this.forArchived = new RequestQueue<>(config.get(StateTransferKeys.CHANNEL_SIZE), this::read, superseded);
    }

    /** Whether the range is in order, and at most {@code batchSize} plus one blocks or {@link #LONG_RANGE}. */
    static boolean isValid(RemoteStateRequest request, int batchSize) {
        long first = request.getStartSeqNum();
        long last = request.getEndSeqNum();
        return Long.compareUnsigned(first, last) <= 0
                && Long.compareUnsigned(last - first, Math.max(batchSize, LONG_RANGE - 1)) <= 0;
    }

    /** Queues a request of a peer that may read the channel; an invalid one is dropped, and so is any while too many of others wait. */
    void handle(PkiId peer, long nonce, RemoteStateRequest request, Consumer<SignedGossipMessage> respond) {
        RequestQueue<Waiting> waiting = ledger.isArchived(request.getStartSeqNum()) ? forArchived : queue;
        if (!isValid(request, config.get(StateTransferKeys.BATCH_SIZE))) {
            reject(
                    peer,
                    "bad-state-request",
                    "a range must be in order and span at most "
                            + Math.max(config.get(StateTransferKeys.BATCH_SIZE) + 1, LONG_RANGE));
        } else if (!waiting.add(peer, new Waiting(peer, nonce, request, respond))) {
            reject(
                    peer,
                    "state-requests-full",
                    config.get(StateTransferKeys.CHANNEL_SIZE) + " state requests are already queued");
        }
    }

    private void reject(PkiId peer, String reason, String detail) {
        context.rejections().report(peer, new Rejection(reason, detail));
    }

    private void read(Waiting next, Runnable done) {
        long first = next.request().getStartSeqNum();
        long end = ledger.height();
        if (Long.compareUnsigned(first, end) >= 0) {
            respond(next, List.of(), List.of(), done);
            return;
        }
        long top = end - 1;
        long last = Long.compareUnsigned(next.request().getEndSeqNum(), top) < 0
                ? next.request().getEndSeqNum()
                : top;
        boolean isLong = next.request().getEndSeqNum() - first > config.get(StateTransferKeys.BATCH_SIZE);
        long most = isLong ? LONG_RESPONSE_BYTES : room();
        Call.<List<ByteString>>make(
                context.scheduler()::execute,
                answer -> ledger.read(first, last, most, answer),
                (blocks, failure) -> finish(next, blocks, failure, done));
    }

    /** An answer takes memory as the blocks of one more channel would. */
    private long room() {
        return Math.min(MAX_RESPONSE_BYTES, context.waiting().limit(0));
    }

    private void finish(Waiting asked, @Nullable List<ByteString> blocks, @Nullable Throwable failure, Runnable done) {
        if (failure != null || blocks == null) {
            log.warn(
                    "Cannot read blocks for a state request: channel={} peer={}",
                    context.channel(),
                    asked.peer(),
                    failure);
            done.run();
            return;
        }
        if (ResultRequest.isMarked(asked.request())) {
            respond(
                    asked,
                    blocks.stream().map(ResultRequest::withoutTransactions).toList(),
                    List.of(),
                    done);
            return;
        }
        long left = room() - blocks.stream().mapToLong(ByteString::size).sum();
        Call.<List<List<ByteString>>>make(
                context.scheduler()::execute,
                answer -> attachments.read(
                        asked.peer(),
                        asked.request().getStartSeqNum(),
                        blocks.size(),
                        left,
                        fields -> answer.accept(fields, null)),
                (fields, fault) -> respond(asked, blocks, fields == null ? List.of() : fields, done));
    }

    private void respond(Waiting asked, List<ByteString> blocks, List<List<ByteString>> attached, Runnable done) {
        context.scheduler().attempt(() -> asked.respond().accept(response(asked, blocks, attached)));
        done.run();
    }

    private SignedGossipMessage response(Waiting done, List<ByteString> blocks, List<List<ByteString>> attached) {
        RemoteStateResponse.Builder response = RemoteStateResponse.newBuilder();
        for (int index = 0; index < blocks.size(); index++) {
            response.addPayloads(Payload.newBuilder()
                    .setSeqNum(done.request().getStartSeqNum() + index)
                    .setData(blocks.get(index))
                    .addAllPrivateData(index < attached.size() ? attached.get(index) : List.of()));
        }
        return SignedGossipMessage.unsigned(GossipMessage.newBuilder()
                .setNonce(done.nonce())
                .setChannel(context.channel().bytes())
                .setTag(GossipMessage.Tag.CHAN_OR_ORG)
                .setStateResponse(response)
                .build());
    }
}
