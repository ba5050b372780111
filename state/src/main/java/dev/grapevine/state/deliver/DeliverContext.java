package dev.grapevine.state.deliver;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.SharedBytes;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.metrics.RejectionLog;
import dev.grapevine.state.OrdererStream;

/**
 * The context that the deliver clients of all channels of a node share.
 *
 * @param headers checks the signatures of a header
 * @param waiting the blocks of all channels that wait for their turn
 * @param tlsCertHash SHA-256 of our TLS client certificate's DER form if {@code peer.tls.clientAuthRequired}, else empty
 */
public record DeliverContext(
        Scheduler scheduler,
        Workers workers,

        HeaderCheck headers,
        SigningIdentity self,
        ByteString tlsCertHash,
        OrdererStream.Source orderers,
        SharedBytes waiting,
        Meters meters,
        RejectionLog rejections,
        FailedDials dials,
        OrdererDistances distances) {
    /** Creates a context that measures the distances of the orderers for itself. */
    public DeliverContext(
            Scheduler scheduler,
            Workers workers,
            HeaderCheck headers,
            SigningIdentity self,
            ByteString tlsCertHash,
            OrdererStream.Source orderers,
            SharedBytes waiting,
            Meters meters,
            RejectionLog rejections,
            FailedDials dials) {
        this(
                scheduler,
                workers,
                headers,
                self,
                tlsCertHash,
                orderers,
                waiting,
                meters,
                rejections,
                dials,
                new OrdererDistances(scheduler, orderers));
    }

    /** Creates a context that shares its failed dials with no other context. */
    public DeliverContext(
            Scheduler scheduler,
            Workers workers,
            HeaderCheck headers,
            SigningIdentity self,
            ByteString tlsCertHash,
            OrdererStream.Source orderers,
            SharedBytes waiting,
            Meters meters,
            RejectionLog rejections) {
        this(
                scheduler,
                workers,
                headers,
                self,
                tlsCertHash,
                orderers,
                waiting,
                meters,
                rejections,
                new FailedDials(scheduler));
    }

    /** {@link dev.grapevine.crypto.MessageCrypto#verifyHeader}. Called on the workers. */
    public interface HeaderCheck {
        Verdict<Boolean> verify(ChannelId channel, ByteString block);
    }

    /** Returns this context for streams from other servers. */
    public DeliverContext withStreams(OrdererStream.Source servers, ByteString certificateHash) {
        return new DeliverContext(
                scheduler, workers, headers, self, certificateHash, servers, waiting, meters, rejections);
    }
}
