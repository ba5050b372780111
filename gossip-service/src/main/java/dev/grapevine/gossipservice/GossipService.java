package dev.grapevine.gossipservice;

import dev.grapevine.node.Callbacks;
import dev.grapevine.node.GossipMember;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.PublicApi;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Replicates the blocks of Fabric channels into an application's ledgers, beside Go and Grapevine peers. It takes part in
 * the election, pulls from the orderers when it leads, and serves missing blocks to other peers.
 *
 * <pre>{@code
 * try (FileLedger ledger = FileLedger.open(Path.of("blocks"));
 *         GossipService service = GossipService.of(identity, new MspId("Org1MSP"), "peer3.org1.example.com:7051")
 *                 .bootstrap("peer0.org1.example.com:7051")
 *                 .start()
 *                 .join()) {
 *     ChannelId channel = service.join(genesisBlock, ledger).join().value();
 *     service.follow(channel, 0, block -> print(block.number())).join();
 * }
 * }</pre>
 *
 * <p>The service {@linkplain UnvalidatedBlock does not validate transactions}, but {@link #followValidated} gets the results from a peer.
 * It stores no private data, endorses nothing and serves no clients. The rules of {@link GossipMember} for threads, futures and listeners apply here too.
 *
 * <p>The service announces no chaincodes, but a Go peer still lists it in {@code discover peers}. A Go gateway may
 * try the service for a system chaincode such as {@code qscc}, and then tries another peer.
 */
@PublicApi
public final class GossipService extends ChannelMember {
    private final NodeRuntime<ServiceChannels> runtime;

    GossipService(NodeRuntime<ServiceChannels> runtime) {
        super(runtime);
        this.runtime = runtime;
    }

    /**
     * Returns a builder for a service.
     *
     * @param identity a peer's directory with {@code msp} and {@code tls}, as {@code cryptogen} creates it. No other
     *     process may use the same certificate
     * @param endpoint the {@code host:port} at which the service listens and at which its organisation reaches it
     */
    public static GossipServiceBuilder of(Path identity, MspId mspId, String endpoint) {
        return new GossipServiceBuilder(identity, mspId, endpoint);
    }

    /**
     * Joins a channel, and continues after the ledger's last block. Call this after each start.
     *
     * @param genesis the channel's block 0. It is the root of trust, so take it from a trusted source
     * @param ledger is empty or holds this channel's blocks. The caller closes it after {@link #leave} or {@link #close}
     * @return the channel's ID, or the reason for a refusal
     */
    public CompletableFuture<Verdict<ChannelId>> join(Block genesis, BlockLedger ledger) {
        return runtime.onControl(() -> runtime.parts().join(genesis, ledger));
    }

    /** Leaves a channel. The future completes when the last call of its ledger has returned. */
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return runtime.onControl(() -> runtime.parts().leave(channel));
    }

    /**
     * Calls the listener with each block from a number on, in order, once the ledger has stored it. The listener may block,
     * which does not delay replication. A failed read of the ledger is retried.
     *
     * @return a future that completes when the channel is left or the service stops, and fails with the listener's first
     *     exception, or as {@link #ended} does. Cancelling it ends the calls
     * @throws IllegalStateException if the channel is not joined
     */
    public CompletableFuture<Void> follow(ChannelId channel, long first, Consumer<UnvalidatedBlock> listener) {
        return new BlockFollower<>(
                        runtime.parts().ledger(channel),
                        CompletableFuture::completedFuture,
                        listener,
                        new CompletableFuture<>(),
                        this::outcome)
                .start(first);
    }

    /**
     * Works like {@link #follow}, but each block has its validation codes. The service takes them from any one whole peer of
     * its organisation, so the application trusts each of those peers. While none supplies them, the listener waits, the
     * service reports the finding {@code validation_codes_missing}, and replication goes on.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public CompletableFuture<Void> followValidated(ChannelId channel, long first, Consumer<ValidatedBlock> listener) {
        ServiceChannels.Joined joined = runtime.parts().channel(channel);
        CompletableFuture<Void> following = new CompletableFuture<>();
        Function<UnvalidatedBlock, CompletableFuture<ValidatedBlock>> withCodes =
                block -> runtime.begin((parts, result) -> joined.codes().fetch(following, block, result));
        return new BlockFollower<>(joined.ledger(), withCodes, listener, following, this::outcome).start(first);
    }

    private CompletableFuture<Void> outcome() {
        return runtime.isRunning() ? CompletableFuture.completedFuture(null) : ended();
    }

    /**
     * Reads a block from a channel's ledger, in turn with the service's other calls of that ledger.
     *
     * @return nothing if the block is not stored yet. The future fails if the ledger cannot return it
     * @throws IllegalStateException if the channel is not joined
     */
    public CompletableFuture<Optional<UnvalidatedBlock>> block(ChannelId channel, long number) {
        ApplicationLedger ledger = runtime.parts().ledger(channel);
        return number < 0 || number >= ledger.height()
                ? CompletableFuture.completedFuture(Optional.empty())
                : Callbacks.offLoop(ledger.block(number).thenApply(Optional::of));
    }

    /**
     * Returns a future that completes when a channel's ledger has at least this many blocks. It fails if the channel is
     * left or the service stops before.
     *
     * @throws IllegalStateException if the channel is not joined
     */
    public CompletableFuture<Void> awaitHeight(ChannelId channel, long height) {
        return runtime.parts().ledger(channel).reached(height);
    }
}
