package dev.grapevine.fuzzing;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.Leadership;
import dev.grapevine.services.MemoryChain;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import dev.grapevine.state.CatchUpProgress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Config;

/** A channel with two blocks, which everybody may do everything with. */
final class OneChannel extends MemoryChain implements ServedChannels, AccessControl {
    OneChannel() {
        this(MadeNetwork.block(MadeNetwork.transaction()));
    }

    /** @param last follows the genesis block */
    OneChannel(Block last) {
        super(MadeNetwork.CHANNEL.name(), MadeNetwork.GENESIS, last);
    }

    @Override
    public List<ChannelId> names() {
        return List.of(id());
    }

    @Override
    public Optional<ServedChannel> find(String name) {
        return name.equals(id().name()) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public Optional<Leadership> leadership(ChannelId channel) {
        return Optional.of(new Leadership(MadeNetwork.PEERS.customaryMspId(), Optional.empty(), false));
    }

    @Override
    public Optional<CatchUpProgress> catchUp(ChannelId channel) {
        return Optional.empty();
    }

    @Override
    public Verdict<ChannelId> join(Block configBlock) {
        return ChannelConfig.ofBlock(configBlock, MadeNetwork.PROVIDER).map(config -> config.channel());
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Path snapshot) {
        return CompletableFuture.completedFuture(Verdict.rejected("joined-already", "joined already"));
    }

    @Override
    public Optional<Path> joiningWith() {
        return Optional.empty();
    }

    @Override
    public Verdict<ChannelId> leave(ChannelId channel) {
        return Verdict.accepted(channel);
    }

    @Override
    public Optional<Rejection> checkLocal(LocalRole role, SignedData caller) {
        return Optional.empty();
    }

    @Override
    public Optional<Rejection> checkChannel(ChannelId channel, String resource, SignedData caller) {
        return Optional.empty();
    }

    @Override
    public Config config() {
        return MadeNetwork.config().message();
    }
}
