package dev.grapevine.fuzzing;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.admin.MissingPrivateData;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ChannelAdministration;
import dev.grapevine.services.ChannelReports;
import dev.grapevine.services.Leadership;
import dev.grapevine.services.RecordedLedger;
import dev.grapevine.state.CatchUpProgress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.common.Block;

/** A peer with one channel of two blocks, in which everybody may do everything. It lives as long as the process. */
final class OneChannel implements ChannelAdministration, ChannelReports, AccessControl {
    final RecordedLedger ledger;

    OneChannel() {
        try {
            ledger = new RecordedLedger(Files.createTempDirectory("channel"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ledger.commit(2);
    }

    @Override
    public CompletableFuture<Optional<Leadership>> leadership(ChannelId channel) {
        return CompletableFuture.completedFuture(
                Optional.of(new Leadership(MadeNetwork.PEERS.customaryMspId(), Optional.empty(), false)));
    }

    @Override
    public CompletableFuture<Optional<CatchUpProgress>> catchUp(ChannelId channel) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Block configBlock) {
        return CompletableFuture.completedFuture(
                ChannelConfig.ofBlock(configBlock, MadeNetwork.PROVIDER).map(config -> config.channel()));
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> join(Path snapshot) {
        return CompletableFuture.completedFuture(Verdict.rejected("joined-already", "joined already"));
    }

    @Override
    public CompletableFuture<Optional<MissingPrivateData>> missingPrivateData(
            ChannelId id, boolean reconcile, int limit) {
        return CompletableFuture.completedFuture(Optional.empty());
    }

    @Override
    public Optional<Path> joiningWith() {
        return Optional.empty();
    }

    @Override
    public CompletableFuture<Verdict<ChannelId>> leave(ChannelId channel) {
        return CompletableFuture.completedFuture(Verdict.accepted(channel));
    }

    @Override
    public Optional<Rejection> checkLocal(LocalRole role, SignedData caller) {
        return Optional.empty();
    }

    @Override
    public Optional<Rejection> checkMember(String channel, SignedData caller) {
        return Optional.empty();
    }

    @Override
    public Optional<Rejection> checkChannel(ChannelId channel, String resource, SignedData caller) {
        return Optional.empty();
    }

    @Override
    public Optional<Instant> expiry(ChannelId channel, SignedData caller) {
        return Optional.of(Instant.MAX);
    }
}
