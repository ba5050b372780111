package dev.grapevine.cli.node;

import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.CallerOptions;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.ledger.lifecycle.Condition;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.peer.config.PeerConfiguration;
import dev.grapevine.proto.admin.ChaincodeStatus;
import dev.grapevine.proto.admin.ChannelAgreement;
import dev.grapevine.proto.admin.ChannelCondition;
import dev.grapevine.proto.admin.ChannelStatusResponse;
import dev.grapevine.proto.admin.OrganisationAgreement;
import dev.grapevine.proto.settings.ServiceKeys;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Asks a running peer, in its own name, how it gets the blocks of its channels, and its bootstrap peers whether they see it there.
 *
 * @param identity the peer's own
 * @param replicated the channels that the peer need not validate
 */
record RunningPeer(NodeConfiguration configuration, SigningIdentity identity, List<String> replicated) {
    /** @param withConditions the channels whose conditions are among the findings */
    record Report(List<Finding> findings, Set<String> withConditions) {}

    static RunningPeer of(PeerConfiguration configuration) {
        NodeConfiguration node = configuration.node();
        return new RunningPeer(
                node,
                CallerOptions.load(node.localMspId().name(), node.mspConfigPath(), SignatureProvider.bouncyCastle()),
                configuration.services().get(ServiceKeys.READINESS_IGNORE_CHANNELS));
    }

    Report report() {
        Set<String> withConditions = new HashSet<>();
        DiscoveryConfig addresses = configuration.settings().discovery();
        List<Finding> findings = new ArrayList<>();
        try (Connection connection = open(addresses.endpoint())) {
            AdminClient admin = new AdminClient(connection);
            for (String channel : new PeerClient(connection).channels()) {
                admin.status(channel, refusal -> findings.add(note(channel, refusal)))
                        .ifPresent(status -> {
                            findings.add(channel(channel, status));
                            if (status.hasTrusted()) {
                                findings.add(note(channel, AdminClient.describe(status.getTrusted())));
                            }
                            if (status.getConditionsCount() > 0) {
                                withConditions.add(channel);
                            }
                            findings.addAll(conditions(channel, status.getConditionsList()));
                            findings.addAll(agreement(channel, status.getAgreement()));
                            status.getChaincodesList()
                                    .forEach(chaincode -> findings.add(chaincode(channel, chaincode)));
                        });
                addresses.bootstrap().stream()
                        .filter(peer -> !peer.equals(addresses.endpoint()))
                        .forEach(peer -> findings.add(seenBy(peer, channel)));
            }
        } catch (CommandFailure e) {
            findings.add(Finding.note("the peer does not report its channels: " + e.getMessage(), "", ""));
        }
        return new Report(findings, withConditions);
    }

    /** A fork is reported with the channel's agreement, which peers of earlier versions have too. */
    private List<Finding> conditions(String channel, List<ChannelCondition> conditions) {
        return conditions.stream()
                .filter(condition -> !condition.getName().equals(Condition.FORKED.label()))
                .map(condition -> {
                    String what = "channel " + channel + " " + condition.getReason();
                    boolean isIntended = replicated.contains(channel)
                            && condition.getName().equals(Condition.VALIDATION_STOPPED.label());
                    return condition.getNeedsOperator() && !isIntended
                            ? Finding.wrong(what, "", condition.getRemedy())
                            : Finding.note(what, "", condition.getRemedy());
                })
                .toList();
    }

    static List<Finding> agreement(String channel, ChannelAgreement agreement) {
        List<Finding> findings = new ArrayList<>();
        if (!agreement.getFork().isEmpty()) {
            findings.add(Finding.wrong(
                    "channel " + channel + " has forked: " + agreement.getFork(), "", Condition.FORKED.remedy()));
        }
        for (OrganisationAgreement organisation : agreement.getOrganisationsList()) {
            String what = "channel " + channel + ": " + organisation.getMspId() + " " + organisation.getDescription();
            findings.add(
                    switch (organisation.getResult()) {
                        case SAME_COMMIT_HASH -> Finding.good(what);
                        case DIFFERENT ->
                            Finding.wrong(
                                    what,
                                    "",
                                    agreement.getFork().isEmpty()
                                            ? "Either peer may be wrong. Compare both with a third organisation's peer, using 'grapevine ledger compare'."
                                            : "");
                        default -> Finding.note(what, "", "");
                    });
        }
        return findings;
    }

    private static Finding chaincode(String channel, ChaincodeStatus status) {
        String name = "chaincode " + status.getName() + " in channel " + channel;
        String id = "Its package id is " + status.getPackageId() + ".";
        if (!status.getFault().isEmpty()) {
            return Finding.wrong(name + ": " + status.getFault(), "", id);
        }
        if (status.getInvalidIndexesCount() > 0) {
            return Finding.wrong(
                    name + " has invalid index definitions, which are skipped: "
                            + String.join("; ", status.getInvalidIndexesList()),
                    "",
                    "Correct the files and deploy the package again. " + id);
        }
        return status.getConnected()
                ? Finding.good(name + " is connected")
                : Finding.note(name + " is " + status.getPhase(), "", id);
    }

    private static Finding note(String channel, String what) {
        return Finding.note("channel " + channel + ": " + what, "", "");
    }

    private Connection open(String address) {
        return Connection.open(
                address,
                identity,
                configuration
                        .tls()
                        .map(tls -> new TlsFiles(
                                tls.rootCertificate().orElse(null), tls.clientCertificate(), tls.clientKey()))
                        .orElseGet(() -> new TlsFiles(null, null, null)));
    }

    private Finding seenBy(String peer, String channel) {
        try (Connection connection = open(peer)) {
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
        try {
            return seenBy(
                    peer,
                    channel,
                    discovery.peers(channel).getPeersByOrgMap().values().stream()
                            .flatMap(members -> members.getPeersList().stream())
                            .anyMatch(member -> member.getIdentity().equals(identity.serialized())));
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

    private static Finding channel(String name, ChannelStatusResponse status) {
        String height = "channel " + name + " is at height " + Long.toUnsignedString(status.getHeight());
        if (!status.getValidationObstacle().isEmpty()) {
            // A peer of an earlier version lists no conditions.
            String cause = status.getConditionsCount() > 0 ? "" : ": " + status.getValidationObstacle();
            return Finding.note(height + " and is not validated" + cause, "", "");
        }
        if (status.hasCatchUp()) {
            long behind = status.getCatchUp().getTarget() - status.getHeight();
            return Finding.note(height + ", " + behind + " blocks behind the others, and is catching up", "", "");
        }
        if (status.getIsLeader()) {
            return Finding.good(height + "; this peer leads " + status.getMspId() + " there");
        }
        return status.getLeader().isEmpty()
                ? Finding.note(
                        height + "; no peer of " + status.getMspId()
                                + " is known to get its blocks from the ordering service",
                        "peer.gossip.useLeaderElection",
                        "Set peer.gossip.useLeaderElection to true on all peers of the organisation, or"
                                + " peer.gossip.orgLeader on some.")
                : Finding.good(height + "; another peer leads " + status.getMspId());
    }
}
