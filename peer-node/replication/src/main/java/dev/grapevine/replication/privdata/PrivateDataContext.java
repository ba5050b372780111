package dev.grapevine.replication.privdata;

import static dev.grapevine.proto.metrics.PrivateDataMetrics.PRIVDATA_REFUSED;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.time.Call;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.crypto.MessageCrypto;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.metrics.Metric;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.jspecify.annotations.Nullable;

/**
 * The services that the private data of one channel stands on.
 *
 * @param waiting the blocks of all channels that wait for their turn, with the private data that came with them
 */
public record PrivateDataContext(
        ChannelId channel,
        Scheduler scheduler,
        Workers workers,
        MessageCrypto crypto,
        SharedBytes waiting,
        Meters meters,
        RejectionLog rejections) {
    /** Whether a peer is a member of a collection. On any thread. */
    boolean satisfies(ByteString identity, Policy members) {
        return crypto.satisfies(channel, identity, members);
    }

    /** Calls the ledger, which answers on a thread of its own, and brings the answer or the failure back to the loop. */
    <T> void call(
            Consumer<BiConsumer<@Nullable T, @Nullable Throwable>> call,
            BiConsumer<@Nullable T, @Nullable Throwable> done) {
        Call.make(
                scheduler::execute,
                answer -> call.accept((result, failure) -> scheduler.execute(() -> answer.accept(result, failure))),
                done);
    }

    /** Has the ledger run a query that reads from disk. */
    <T> void read(PrivateLedger ledger, Supplier<T> query, BiConsumer<@Nullable T, @Nullable Throwable> done) {
        call(answer -> ledger.read(query, answer), done);
    }

    /** Counts private data that is not taken, and logs the reason. */
    void refuse(Object from, Rejection why) {
        count(why.reason());
        rejections.report(from, why);
    }

    void count(String reason) {
        PRIVDATA_REFUSED.in(meters, channel.name(), reason).increment();
    }

    void observe(Metric<Meters.Histogram> histogram, long since) {
        histogram.in(meters, channel.name()).observe((scheduler.nanoTime() - since) / 1e9);
    }

    /** Begins a message about private data. */
    GossipMessage.Builder message(long nonce) {
        return GossipMessage.newBuilder()
                .setNonce(nonce)
                .setChannel(channel.bytes())
                .setTag(GossipMessage.Tag.CHAN_ONLY);
    }

    /** The message that pushes a set to another peer. */
    SignedGossipMessage message(PrivateWriteSet set) {
        return SignedGossipMessage.unsigned(message(scheduler.random().nextLong())
                .setPrivateData(PrivateDataMessage.newBuilder().setPayload(set.toPayload()))
                .build());
    }
}
