package dev.grapevine.replication.agreement;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.Workers;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.state.Ledger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The comparisons in one channel depend on these components.
 *
 * @param organisations returns the application organisations of the current configuration
 * @param present returns the organisations that have a live peer in the channel
 * @param peers returns the other live peers of the channel that are ready for a comparison
 * @param onFork is told whether this peer has forked, whenever that may have changed. A fork also counts while its block is validated again,
 *     until the new result has refuted it
 */
public record AgreementPorts(
        ChannelId channel,
        MspId ownOrganisation,
        Scheduler scheduler,
        Workers workers,
        Meters meters,
        Ledger ledger,
        Supplier<Set<MspId>> organisations,
        Supplier<Set<MspId>> present,
        Supplier<List<ChannelPeer>> peers,
        BiConsumer<SignedGossipMessage, PkiId> send,
        Consumer<Optional<String>> onFork) {}
