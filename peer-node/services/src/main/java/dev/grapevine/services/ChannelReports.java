package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.state.CatchUpProgress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reports what only the peer's event loop knows about a channel. The futures may complete on the loop. */
public interface ChannelReports {
    /** The leader of this peer's organisation in a channel. Empty if the channel is not joined. */
    CompletableFuture<Optional<Leadership>> leadership(ChannelId channel);

    /** How far catching up has come in a channel. Empty unless this peer is far behind the others. */
    CompletableFuture<Optional<CatchUpProgress>> catchUp(ChannelId channel);

    /** How this peer's validation results compare with other peers'. Empty if the channel is not joined, or nothing is compared. */
    default CompletableFuture<Optional<ChannelAgreement>> agreement(ChannelId channel) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    /**
     * The private data that a channel lacks. Empty if private data is switched off.
     *
     * @param reconcile whether to ask other peers for all of it again now
     * @param limit most sets that are listed one by one
     */
    CompletableFuture<Optional<MissingPrivateData>> missingPrivateData(ChannelId channel, boolean reconcile, int limit);
}
