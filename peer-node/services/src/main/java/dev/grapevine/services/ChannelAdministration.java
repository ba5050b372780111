package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;

/** Joins and leaves channels. */
public interface ChannelAdministration {
    /** The reason given for a channel that cannot be left because this peer is not in it. */
    String NOT_JOINED = "not-joined";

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
