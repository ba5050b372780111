package dev.grapevine.peer;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.ServiceKeys;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.gossipservice.assembly.Replication;
import dev.grapevine.gossipservice.replication.ChannelSettings;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.gossipservice.trust.ConfiguredTrust;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.commit.RocksLedger;
import dev.grapevine.ledger.commit.ValidationSettings;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.rocks.ChannelMarks.Mark;
import dev.grapevine.migration.takeover.PrivateDataTakeover;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.maintenance.Erasures;
import dev.grapevine.peer.maintenance.StoredForks;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.replication.agreement.DisagreementFile;
import dev.grapevine.replication.validating.ValidatingChannel;
import dev.grapevine.services.AccessControl;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.ServedChannels;
import java.util.List;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a channel's ledger and connects it to gossip, and undoes that. It waits for the disk and the event loop. */
record ChannelWiring(
        LedgerDirectory ledgers,
        ValidationSettings validation,
        Replication replication,
        PeerOptions options,
        AccessControl access,

        Scheduler loop,

        NodeResources resources) {
    private static final Logger log = LoggerFactory.getLogger(ChannelWiring.class);

    /** Opens a channel beside the {@code others}, and passes it to {@code serve} if that succeeds. */
    Verdict<ChannelId> open(ChannelId channel, ServedChannels others, Consumer<ServedChannel> serve) {
        DisagreementFile disagreements;
        RocksLedger ledger;
        try {
            disagreements = StoredForks.report(
                    ledgers, channel, options.nodeOptions().identity().mspId());
            ledger =
                    ledgers.open(channel, loop, validation.with(Erasures.oldCopies(options.loaded(), channel, others)));
        } catch (RuntimeException e) {
            return Verdict.rejected("no-ledger", String.valueOf(e.getMessage()));
        }
        try {
            acceptConditions(channel, ledger.conditions());
            return join(channel, ledger, disagreements, serve);
        } catch (RuntimeException e) {
            log.error("Cannot join a channel: channel={}", channel, e);
            ledger.close();
            return Verdict.rejected("joining-failed", e.toString());
        }
    }

    private void acceptConditions(ChannelId channel, Conditions conditions) {
        conditions.accept(Condition.LACKS_EARLY_HISTORY, options.get(LedgerKeys.ACCEPT_INCOMPLETE_HISTORY));
        if (options.get(LedgerKeys.ACCEPT_FORK).contains(channel.name())) {
            conditions.accept(Condition.FORKED, List.of(Conditions.ALL_CHAINCODES));
        }
        if (options.get(ServiceKeys.READINESS_IGNORE_CHANNELS).contains(channel.name())) {
            conditions.accept(Condition.VALIDATION_STOPPED, List.of(Conditions.ALL_CHAINCODES));
        }
    }

    private Verdict<ChannelId> join(
            ChannelId channel, RocksLedger ledger, DisagreementFile disagreements, Consumer<ServedChannel> serve) {
        Chain chain = ledger.chain();
        ConfiguredTrust trust = replication.trust();
        FabricRules rules = validation.rules(channel);
        Verdict<ChannelSettings> settings = chain.configBlock()
                .map(block -> trust.open(channel, block, ledger.configuration(), rules))
                .orElseGet(() -> trust.open(channel, chain.firstConfiguration(), chain.first() - 1, rules));
        if (!settings.isAccepted()) {
            ledger.close();
            return Verdict.rejected(settings.rejection());
        }
        ServedChannel served = new ServedChannel(ledger, resources.services(), trust.crypto(), access);
        replication.join(
                settings.value(),
                ledger,
                context -> new ValidatingChannel(context, ledger.privateData(), disagreements, ledger::reportFork),
                ledger.conditions(),
                joined -> joined.lags().add(served::setLag));
        Runnable unusedUntilClosed =
                ledger.onChange(() -> replication.node().channel(channel).ifPresent(JoinedChannel::announceFirstBlock));
        if (!ledgers.marks().has(channel, Mark.UNJOINED)) {
            var unused = PrivateDataTakeover.start(options.nodeOptions().storage(), ledger, loop, resources.control());
        }
        serve.accept(served);
        return Verdict.accepted(channel);
    }

    void close(ServedChannel channel) {
        replication.leave(channel.id());
        channel.ledger().close();
    }
}
