package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.state.CatchUpProgress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;

/** What administrators may have a peer do with its channels, and what only the peer's loop knows of them. Futures may complete on the loop. */
public interface ChannelAdministration {
    /** The reason given for a channel that cannot be left because this peer is not in it. */
    String NOT_JOINED = "not-joined";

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

    /** Joins a channel by its configuration block; done when the channel is open or refused. */
    CompletableFuture<Verdict<ChannelId>> join(Block configBlock);

    /**
     * Joins a channel with a snapshot of its ledger, one channel at a time.
     *
     * @param snapshot a folder of this node
     * @return done when the channel is open or refused; with a large snapshot that takes minutes
     */
    CompletableFuture<Verdict<ChannelId>> join(Path snapshot);

    /** The snapshot that a channel is being joined with just now. */
    Optional<Path> joiningWith();

    /** Leaves a channel, also a channel that could not be opened; its ledger stays on disk. */
    CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel);
}
