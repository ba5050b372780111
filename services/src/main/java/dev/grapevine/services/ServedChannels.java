package dev.grapevine.services;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.state.CatchUpProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;

/** The channels of this node, as its services see them. */
public interface ServedChannels {
    /** Why a channel cannot be left that this node is not in. */
    String NOT_JOINED = "not-joined";

    /** The names of those that are open, in order. */
    List<ChannelId> names();

    /**
     * A channel that is open.
     *
     * @return empty if this node is not in it
     * @throws io.grpc.StatusRuntimeException if it is, and cannot open it; clients are told that
     */
    Optional<ServedChannel> find(String name);

    /** The leader of this node's organisation in a channel; waits for the node's loop. Empty if the channel is not joined. */
    Optional<Leadership> leadership(ChannelId channel);

    /** How far a channel that is far behind the others has come; waits for the node's loop. Empty if it is not. */
    Optional<CatchUpProgress> catchUp(ChannelId channel);

    /** Joins a channel by its configuration block; waits until it is open or refused. */
    Verdict<ChannelId> join(Block configBlock);

    /**
     * Joins a channel with a snapshot of its ledger, one at a time.
     *
     * @param snapshot a folder of this node
     * @return done when the channel is open or refused; with a large snapshot that takes minutes
     */
    CompletableFuture<Verdict<ChannelId>> join(Path snapshot);

    /** The snapshot that a channel is being joined with just now. */
    Optional<Path> joiningWith();

    /** Leaves a channel, also one that could not be opened; its ledger stays on disk. */
    Verdict<ChannelId> leave(ChannelId channel);
}
