package dev.grapevine.replication.validating;

import dev.grapevine.base.settings.ChannelKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.channel.ChannelPeer;
import dev.grapevine.channel.GossipChannel;
import dev.grapevine.discovery.NodePorts;
import dev.grapevine.gossipservice.replication.ChannelContext;
import dev.grapevine.gossipservice.replication.ChannelExtension;
import dev.grapevine.gossipservice.replication.JoinedChannel;
import dev.grapevine.ledger.privatedata.PrivateLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.replication.agreement.AgreementPorts;
import dev.grapevine.replication.agreement.AgreementWatch;
import dev.grapevine.replication.agreement.DisagreementFile;
import dev.grapevine.replication.agreement.LevelPeers;
import dev.grapevine.replication.privdata.PrivateDataExchange;
import dev.grapevine.state.BlockAttachments;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.gossip.GossipMessage;

/** A channel's private data and its comparisons with other peers, which only a validating peer has. On the loop only. */
public final class ValidatingChannel implements ChannelExtension {
    private final ChannelId id;
    private final Optional<PrivateDataWiring> privateData;
    private final AgreementWatch agreement;

    /** Keeps no private data, and forgets its disagreements at a restart. */
    public ValidatingChannel(ChannelContext channel) {
        this(channel, Optional.empty(), DisagreementFile.none(), fork -> {});
    }

    /** @param onFork as in {@link AgreementPorts} */
    public ValidatingChannel(
            ChannelContext channel,
            Optional<? extends PrivateLedger> privateLedger,
            DisagreementFile disagreements,
            Consumer<Optional<String>> onFork) {
        NodePorts ports = channel.ports();
        GossipChannel gossip = channel.gossip();
        Duration heightInterval = channel.settings().get(ChannelKeys.PUBLISH_STATE_INFO_INTERVAL);
        LevelPeers level = new LevelPeers(ports.scheduler()::nanoTime, heightInterval);
        this.id = gossip.id();
        this.privateData = privateLedger
                .filter(ledger -> channel.settings().get(PrivateDataKeys.ENABLED))
                .map(ledger -> PrivateDataWiring.of(channel, ledger));
        this.agreement = new AgreementWatch(
                new AgreementPorts(
                        id,
                        ports.self().mspId(),
                        ports.scheduler(),
                        ports.workers(),
                        ports.meters(),
                        channel.ledger(),
                        () -> channel.configuration().get().organisations().keySet(),
                        () -> gossip.wholePeers().stream()
                                .map(ChannelPeer::organisation)
                                .collect(Collectors.toSet()),
                        () -> level.among(gossip.wholePeers(), channel.ledger().height()),
                        gossip::send,
                        onFork),
                disagreements,
                heightInterval);
    }

    /** Returns the extension of a whole peer's channel. */
    public static ValidatingChannel of(JoinedChannel channel) {
        return (ValidatingChannel) channel.extension();
    }

    /** The channel's private data among peers; empty if that is switched off. */
    public Optional<PrivateDataExchange> privateData() {
        return privateData.map(PrivateDataWiring::exchange);
    }

    /** The comparisons of this peer's validation results with other peers'. */
    public AgreementWatch agreement() {
        return agreement;
    }

    @Override
    public BlockAttachments attachments() {
        return privateData.<BlockAttachments>map(wiring -> wiring).orElse(BlockAttachments.NONE);
    }

    @Override
    public boolean handleState(PkiId sender, GossipMessage message) {
        return agreement.handle(sender, message);
    }

    @Override
    public List<HealthFinding> findings() {
        List<HealthFinding> findings = new ArrayList<>(ValidationFindings.differences(id, agreement.report()));
        privateData().ifPresent(exchange -> findings.addAll(ValidationFindings.missing(id, exchange.missing())));
        return findings;
    }

    @Override
    public void start() {
        privateData().ifPresent(PrivateDataExchange::start);
        agreement.start();
    }

    @Override
    public void stop() {
        agreement.stop();
        privateData().ifPresent(PrivateDataExchange::stop);
    }
}
