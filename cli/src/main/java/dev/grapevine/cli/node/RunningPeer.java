package dev.grapevine.cli.node;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.node.NodeOptions;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.config.TlsConfiguration;
import dev.grapevine.node.doctor.Doctor;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Severity;
import java.io.UncheckedIOException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Asks a running peer, in its own name, how it gets the blocks of its channels, and its bootstrap peers whether they see it there.
 *
 * @param own the peer's identity and TLS credentials
 */
record RunningPeer(NodeConfiguration configuration, NodeOptions own) {
    /** Returns nothing if the peer's identity cannot be loaded, which the examination of its files reports. */
    static Optional<RunningPeer> of(PeerConfiguration peer) {
        NodeConfiguration node = peer.node();
        try {
            return Optional.of(new RunningPeer(node, NodeOptions.of(node)));
        } catch (IllegalArgumentException | UncheckedIOException e) {
            return Optional.empty();
        }
    }

    /** The peer's own findings; empty if it cannot be called, or is a Go peer. */
    Optional<List<HealthFinding>> findings() {
        try (Connection connection = openOwn()) {
            return new AdminClient(connection).findings();
        } catch (CommandFailure e) {
            return Optional.empty();
        }
    }

    /** Returns the organisations in the peer's channels; none if it cannot be called. */
    List<ApplicationSection.Organisation> organisations() {
        try (Connection connection = openOwn()) {
            PeerClient peer = new PeerClient(connection);
            return peer.channels().stream()
                    .flatMap(channel -> peer.config(channel).application().organisations().values().stream())
                    .toList();
        } catch (CommandFailure e) {
            return List.of();
        }
    }

    /** Reports the facts of each channel. A part is called well only if the peer has listed its findings, and none concerns that part. */
    List<Finding> report(Optional<List<HealthFinding>> known, List<String> bootstrapPeers) {
        List<ByteString> channelCas = bootstrapPeers.isEmpty()
                ? List.of()
                : organisations().stream()
                        .flatMap(each -> each.msp().tlsAuthorityPems().stream())
                        .toList();
        List<Finding> findings = new ArrayList<>();
        try (Connection connection = openOwn()) {
            AdminClient admin = new AdminClient(connection);
            // The list of a busy channel waits for fresh heights, so it is only requested if there are labels.
            boolean hasLabels = peers(admin, PeerQuery.newBuilder()).getPeersList().stream()
                    .anyMatch(peer -> !peer.getZone().isEmpty());
            for (String channel : new PeerClient(connection).channels()) {
                ChannelZones zones = new ChannelZones(
                        channel,
                        own.identity().pkiId().hex(),
                        hasLabels
                                ? peers(admin, PeerQuery.newBuilder().setChannel(channel))
                                : PeerList.getDefaultInstance());
                admin.status(channel, refusal -> findings.add(note(channel, refusal)))
                        .ifPresent(status -> findings.addAll(facts(channel, status, zones.own(), known)));
                findings.addAll(zones.findings());
                bootstrapPeers.forEach(peer -> findings.add(seenBy(peer, channel, channelCas)));
            }
        } catch (CommandFailure e) {
            findings.add(Finding.note("the peer does not report its channels: " + e.getMessage(), "", ""));
        }
        return findings;
    }

    /** A peer that cannot list its peers, such as one whose loop is stalled, may still report its channels. */
    private static PeerList peers(AdminClient admin, PeerQuery.Builder query) {
        try {
            return admin.peers(query).orElse(PeerList.getDefaultInstance());
        } catch (CommandFailure e) {
            return PeerList.getDefaultInstance();
        }
    }

    /** @param zone names the part of the organisation that has a leader of its own, if zones are in effect */
    static List<Finding> facts(
            String channel, ChannelStatusResponse status, Optional<String> zone, Optional<List<HealthFinding>> known) {
        List<Finding> facts = new ArrayList<>();
        String height = "channel " + channel + " is at height " + Long.toUnsignedString(status.getHeight())
                + role(status, zone);
        facts.add(
                known.filter(all -> isWell(channel, all)).isPresent()
                        ? Finding.good(height)
                        : Finding.note(height, "", ""));
        if (status.hasTrusted()) {
            facts.add(note(channel, AdminClient.describe(status.getTrusted())));
        }
        for (OrganisationAgreement other : status.getAgreement().getOrganisationsList()) {
            String what = "channel " + channel + ": " + other.getMspId() + " " + other.getDescription();
            if (other.getResult() == OrganisationAgreement.Result.SAME_COMMIT_HASH) {
                facts.add(Finding.good(what));
            } else if (other.getResult() != OrganisationAgreement.Result.DIFFERENT) {
                facts.add(Finding.note(what, "", ""));
            }
        }
        status.getChaincodesList().stream()
                .filter(chaincode ->
                        chaincode.getConnected() && chaincode.getFault().isEmpty())
                .forEach(chaincode -> facts.add(
                        Finding.good("chaincode " + chaincode.getName() + " in channel " + channel + " is connected")));
        if (known.isEmpty()) {
            facts.add(note(channel, "the peer has not listed its findings, so it may have further problems"));
        }
        return facts;
    }

    private static boolean isWell(String channel, List<HealthFinding> findings) {
        return findings.stream()
                .filter(finding -> finding.component().equals("channel " + channel))
                .noneMatch(finding -> finding.unready() || finding.severity().isAtLeast(Severity.WARNING));
    }

    private static String role(ChannelStatusResponse status, Optional<String> zone) {
        String led = zone.map(name -> name + " of ").orElse("") + status.getMspId();
        if (status.getIsLeader()) {
            return "; this peer leads " + led + " there";
        }
        return status.getLeader().isEmpty() ? "" : "; another peer leads " + led;
    }

    private static Finding note(String channel, String what) {
        return Finding.note("channel " + channel + ": " + what, "", "");
    }

    /**
     * Behind NAT, the advertised address may not work from the peer's own machine. The peer's certificate is trusted by itself, because
     * only a channel may have its intermediate CA. The CAs cover a running peer whose files have been renewed.
     */
    private Connection openOwn() {
        String advertised = configuration.settings().discovery().get(MembershipKeys.ENDPOINT);
        return open(
                Doctor.fromHere(configuration.listenAddress()),
                advertised.substring(0, advertised.lastIndexOf(':')),
                tls -> Stream.concat(
                                tls.trust(own.msp().tlsAuthorityPems()).servers().stream(),
                                tls.server().chain().stream())
                        .toList());
    }

    private Connection open(
            String address, String serverName, Function<NodeOptions.Tls, List<X509Certificate>> trusted) {
        if (own.tls().isEmpty()) {
            return Connection.open(address, serverName, own.identity(), new TlsFiles(null, null, null));
        }
        TlsConfiguration files = configuration.tls().orElseThrow();
        return Connection.open(
                address,
                serverName,
                own.identity(),
                new TlsFiles(
                        files.rootCertificate().orElse(files.certificate()),
                        files.clientCertificate(),
                        files.clientKey()),
                trusted.apply(own.tls().get()));
    }

    private Finding seenBy(String peer, String channel, List<ByteString> channelCas) {
        try (Connection connection = open(peer, "", tls -> tls.trust(channelCas).servers())) {
            return new AdminClient(connection)
                    .status(channel, refusal -> {})
                    .filter(ChannelStatusResponse::hasSeesCaller)
                    .map(status -> seenBy(peer, channel, status.getSeesCaller()))
                    .orElseGet(() -> found(peer, channel, new DiscoveryClient(connection)));
        } catch (CommandFailure e) {
            return note(channel, peer + " does not report whether it sees this peer: " + e.getMessage());
        }
    }

    /** By service discovery, which Go peers have, too. Bootstrap peers answer clients; a channel may leave peers out. */
    private Finding found(String peer, String channel, DiscoveryClient discovery) {
        if (configuration
                .settings()
                .discovery()
                .get(MembershipKeys.EXTERNAL_ENDPOINT)
                .isEmpty()) {
            return note(channel, peer + " does not report whether it sees this peer, which has no external endpoint");
        }
        try {
            return seenBy(
                    peer,
                    channel,
                    discovery.peers(channel).getPeersByOrgMap().values().stream()
                            .flatMap(members -> members.getPeersList().stream())
                            .anyMatch(member ->
                                    member.getIdentity().equals(own.identity().serialized())));
        } catch (CommandFailure e) {
            return Finding.note(
                    "channel " + channel + ": " + peer + " does not report which peers it sees: " + e.getMessage(),
                    "",
                    "Ask it as a client, with grapevine peers -c " + channel + " --peer " + peer + ".");
        }
    }

    private static Finding seenBy(String peer, String channel, boolean seen) {
        return seen
                ? Finding.good(peer + " sees this peer in channel " + channel)
                : Finding.wrong(
                        peer + " does not see this peer in channel " + channel,
                        "",
                        "If this peer has just started or joined, check again in a minute. Otherwise search that"
                                + " peer's log for this peer's name.");
    }
}
