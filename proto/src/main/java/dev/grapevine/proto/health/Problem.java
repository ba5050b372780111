package dev.grapevine.proto.health;

import static dev.grapevine.proto.health.Severity.CRITICAL;
import static dev.grapevine.proto.health.Severity.ERROR;
import static dev.grapevine.proto.health.Severity.NOTE;
import static dev.grapevine.proto.health.Severity.WARNING;

import dev.grapevine.proto.ChannelId;
import java.util.Locale;

/**
 * Declares the kinds of {@link HealthFinding}, apart from a ledger's conditions, which also restrict its operations.
 *
 * <p>If packets to an orderer are dropped silently, a finding appears within three connection timeouts plus 2 s, which
 * is 11 s by default. If packets to a live peer are dropped, {@code route_lost} appears about 8 s after the first
 * failed probe.
 */
public enum Problem {
    STARTING(
            NOTE,
            Effect.UNREADY,
            "The peer is still looking for its members and their newest blocks, or is warming up.",
            "Wait a few seconds."),
    SETTING_UP(
            NOTE,
            Effect.UNREADY,
            "The peer is installing its configured packages, or has not caught up with a configured channel that is new to it.",
            "Wait. If it has no source of blocks, the other findings say why."),
    SETUP_FAILED(
            ERROR,
            Effect.UNREADY,
            "A configured channel cannot be joined.",
            "Correct the file; the peer reads it again every ten seconds. Or correct peer.setup and restart the peer."),
    INSTALL_FAILED(
            ERROR,
            Effect.READY,
            "A configured chaincode package cannot be installed.",
            "Fix the reported cause; the peer retries with a backoff of up to five minutes. Or correct"
                    + " peer.setup.chaincodes and restart the peer."),
    STOPPING(NOTE, Effect.UNREADY, "The peer is being drained.", "Send new calls to another peer."),
    NOT_RUNNING(
            CRITICAL,
            Effect.UNREADY,
            "The node has not started, or has stopped.",
            "If the peer is starting, wait. If it has stopped, its log says why."),
    UNRESPONSIVE(
            CRITICAL,
            Effect.UNREADY,
            "The event loop has not run the checks within 2 s.",
            "If this persists and /livez fails too, restart the peer."),
    INTERNAL_ERROR(
            CRITICAL,
            Effect.UNREADY,
            "An exception was caught on the event loop in the last hour.",
            "Report the bug with the surrounding log lines, and restart this peer if it misbehaves."),
    CHECK_FAILED(
            WARNING,
            Effect.READY,
            "A channel's chaincodes or private data cannot be checked, so their findings may be missing.",
            "Fix the reported cause, or report the bug. The peer repeats the check every few seconds."),
    THREADS_BUSY(
            CRITICAL,
            Effect.UNREADY,
            "A thread pool has a backlog, and has finished no task for 10 s.",
            "Check whether the disk responds, and whether long queries use up the CPU."),
    THREADS_BLOCKED(
            CRITICAL,
            Effect.UNREADY,
            "A thread pool has a backlog, has finished no task for 10 s, and all its threads wait for a lock or another thread.",
            "Take a thread dump with jstack, restart this peer and report the bug."),
    KEY_UNAVAILABLE(
            CRITICAL,
            Effect.UNREADY,
            "The last signature in the HSM has failed.",
            "Check the HSM and the connection to it. The peer retries by itself."),
    DATA_UNWRITABLE(
            CRITICAL,
            Effect.UNREADY,
            "A read or write of shared data has failed.",
            "This node resumes writing by itself once the disk works again. Move a file away if it stays unreadable."),
    DATA_DAMAGED(
            WARNING,
            Effect.READY,
            "A file of shared data could not be loaded completely in the last hour.",
            "Check the log and the disk. The other members supply the entries that they have."),
    DATA_INCOMPLETE(
            NOTE,
            Effect.UNREADY,
            "A cluster's member has not caught up with the shared data since its start.",
            "Wait up to ten seconds. If the finding names addresses, start those members, or remove them from ClusterBuilder.seeds and restart this member."),
    NOT_VOTING(
            WARNING,
            Effect.READY,
            "This lease voter has lost its votes, or cannot read them.",
            "Keep the other voters running, and do not replace their disks until this finding ends."),
    VOTER_REPLACED(
            ERROR,
            Effect.READY,
            "Another host has taken over this lease voter's name, so this node no longer votes.",
            "Stop this node, or give it a certificate with another name. To make it the voter again, stop both hosts, delete lease-votes in this node's storage directory, and start this node."),
    CERTIFICATE_EXPIRING(
            WARNING,
            Effect.READY,
            "A certificate of this node, or a CA in its chain, expires soon.",
            "Renew it; 'grapevine node start' loads the new certificate automatically."),
    CERTIFICATE_EXPIRED(
            CRITICAL,
            Effect.UNREADY,
            "A certificate of this node, or a CA that it presents with one, has expired.",
            "Renew it; 'grapevine node start' loads the new certificate automatically."),
    TLS_CA_EXPIRED(
            ERROR,
            Effect.READY,
            "A CA in the chain of a TLS certificate has expired, as far as this node's files tell.",
            "Renew the CA, and put its certificate into the channel configurations, the clients and peer.tls.rootcert.file."),
    CA_EXPIRED(
            WARNING,
            Effect.READY,
            "A CA in the chain of the enrollment certificate has expired.",
            "Renew the CA before the next enrollment. The certificates that it has issued stay valid."),
    RENEWAL_REFUSED(
            ERROR,
            Effect.READY,
            "The certificate files have changed, and the peer cannot work with the new ones.",
            "Correct the files before the peer is restarted. It keeps its current certificates until then. To drop a host name on purpose, send {\"force\": true} with PUT /certificates."),
    REVOCATION_MISSING(
            WARNING,
            Effect.READY,
            "The MSP directory has lost a revocation, which this peer still enforces.",
            "Put the earlier CRL back, because a new peer would accept the revoked certificate. To drop the revocation, run 'grapevine node drop-revocations'."),
    CRL_IGNORED(
            WARNING,
            Effect.READY,
            "The MSP directory has a CRL that none of its CAs has signed, and which therefore revokes nobody.",
            "Replace it with the CRL of the certificate's own CA, or remove it. With the Helm chart, remove it with"
                    + " 'grapevine kubernetes secrets --drop-revocations'."),
    HOST_NAME_LOST(
            ERROR,
            Effect.READY,
            "After a restart or an expiry, the peer uses a TLS certificate that lacks an earlier host name.",
            "Issue a certificate with that name. If nobody calls it, send {\"force\": true} with PUT /certificates."),
    SERVICE_NAME_LOST(
            ERROR,
            Effect.UNREADY,
            "The peer uses a TLS certificate that has lost a name in peer.renewal.serviceHosts.",
            "Issue a certificate with that name. If nobody calls it, send {\"force\": true} with PUT /certificates."),
    INBOUND_TLS_FAILING(
            WARNING,
            Effect.READY,
            "A client's TLS handshake has failed over a certificate in the last minute.",
            "Renew the certificate, or add its CA to the other side's trusted CAs."),
    OUTBOUND_TLS_FAILING(
            WARNING,
            Effect.READY,
            "A TLS handshake with a dialled peer has failed over a certificate in the last minute.",
            "Have the certificate renewed with the right host names, or add its CA to the channel configuration."),
    IDENTITY_IN_USE(
            ERROR,
            Effect.READY,
            "Another process uses this node's certificate, and has displaced it.",
            "Stop the other process, and give every peer its own certificate."),
    ISOLATED(
            WARNING,
            Effect.READY,
            "The peer knows other peers, and reaches none of them.",
            "Check whether they run, and check the routes and firewalls between them and this peer."),
    BOOTSTRAP_UNREACHABLE(
            WARNING,
            Effect.READY,
            "The node is alone, and cannot connect to its bootstrap peers.",
            "Start them, open their ports, or correct peer.gossip.bootstrap. 'grapevine doctor' examines each of them."),
    ROUTE_LOST(
            ERROR,
            Effect.READY,
            "A live peer does not respond at an address that has worked before, or that the gateway needs. It is a warning unless a call has failed to connect there within five minutes.",
            "Check the route, the firewall and any port forwarding towards that address, and the CPU load of both peers. Gossip gets around the fault, but calls to that peer fail."),
    CLOCK_DIFFERS(
            WARNING,
            Effect.READY,
            "The clock differs by over a minute from those of most neighbouring Grapevine peers.",
            "Correct the clock that is wrong, preferably with NTP. A peer with a wrong clock misjudges certificates,"
                    + " and orderers refuse a peer that is 15 minutes off."),
    PEERS_OFFLINE(
            WARNING,
            Effect.READY,
            "Peers of a channel are gone, and still being redialled: those that this peer has seen go, and bootstrap or anchor peers. It is a note if they are of other organisations that have further peers.",
            "'grapevine peers' shows why. If an organisation has no peer left, tell its operators, because it cannot endorse."),
    ANCHORS_UNREACHABLE(
            WARNING,
            Effect.READY,
            "This peer has an external endpoint, and sees no peer of another organisation that has anchor peers.",
            "Look for 'Cannot connect to a bootstrap or anchor peer' in the log, and check those addresses. If there is no such line, the anchor peers probably lack peer.gossip.externalEndpoint."),
    EXTERNAL_ENDPOINT_MISSING(
            ERROR,
            Effect.READY,
            "This peer is an anchor peer without an external endpoint, so other organisations learn of no peer through"
                    + " it. It is a warning if the anchor peer's host matches only this peer's TLS certificate.",
            "Set peer.gossip.externalEndpoint to the anchor peer's address, and restart the peer."),
    EXTERNAL_ENDPOINT_UNRESOLVED(
            WARNING,
            Effect.READY,
            "This peer cannot resolve the host name at which other organisations call it.",
            "Create the DNS record, or correct peer.gossip.externalEndpoint. If the name resolves only outside by design, add it to the local DNS or hosts file too."),
    ORDERING_UNAVAILABLE(
            ERROR,
            Effect.READY,
            "No orderer serves this peer, and no other peer of its organisation announces a stream.",
            "Fix the reported causes; the peer keeps retrying. If the orderers have moved, set peer.deliveryclient.addressOverrides."
                    + " If SERVICE_UNAVAILABLE lasts although they have a leader, raise their General.Limits.Concurrency.DeliverService."),
    ORDERER_LOST(
            WARNING,
            Effect.READY,
            "An orderer that has served this peer does not respond, and another one has taken its place.",
            "Check that orderer and the route to it, or have its address removed from the channel configuration."),
    SOURCE_UNCONFIRMED(
            WARNING,
            Effect.READY,
            "An accepted transaction has brought no block, or this peer reaches too few BFT orderers to notice withheld blocks.",
            "Compare the orderers' heights, and open the routes to all of them. If one BFT orderer is trusted by design, set peer.deliveryclient.policy to simple."),
    NO_BLOCK_SOURCE(
            WARNING,
            Effect.READY,
            "This peer may not pull from the orderers, and no other peer of its organisation announces a stream.",
            "Check the leader. If there is none, set peer.gossip.useLeaderElection to true on all peers of the organisation, or peer.gossip.orgLeader on some."),
    LEADER_BEHIND(
            WARNING,
            Effect.READY,
            "This peer pulls blocks from an orderer, and is over ten seconds behind another peer.",
            "Check the rate of its line to that orderer, and its CPU and disk. If the organisation's peers are at several sites, set peer.gossip.zone on each."),
    FOLLOWER_BEHIND(
            WARNING,
            Effect.READY,
            "This peer gets its blocks from other peers, and is over ten seconds behind another peer.",
            "If its source is behind too, begin with that peer's findings. Otherwise check the line between the two, and this peer's CPU and disk."),
    GO_PEER_BEHIND(
            WARNING,
            Effect.READY,
            "A Go peer of this organisation lacks blocks, and has committed none for over a minute.",
            "If it or its Go leader pulls from the orderers, check that peer's log and route, and restart it. If it is a static follower and no Go peer of the organisation pulls for itself, set peer.deliveryclient.blockGossipEnabled to true on the Grapevine peers. A follower that lacks over ten blocks also needs peer.gossip.state.enabled."),
    CATCHING_UP(NOTE, Effect.UNREADY, "The peer is over 100 blocks behind.", "Wait until it has caught up."),
    CHANNEL_CERTIFICATE_EXPIRING(
            WARNING,
            Effect.READY,
            "The certificate of a CA or a consenter in a channel's configuration expires soon.",
            "Have its organisation renew it and update the channel configuration."),
    CHANNEL_CERTIFICATE_EXPIRED(
            WARNING,
            Effect.READY,
            "The certificate of a CA or a consenter in a channel's configuration has expired.",
            "Have its organisation replace it in the channel configuration, or remove it if it is no longer used."),
    RESULTS_DIFFER(
            ERROR,
            Effect.READY,
            "A peer of some organisation has other validation results.",
            "Either peer may be wrong. Compare both with a third organisation's peer, using 'grapevine ledger compare'."),
    SENDER_RESULTS_DIFFER(
            WARNING,
            Effect.READY,
            "A block has arrived from a peer with other validation results, which nobody signs.",
            "Compare this peer with others, using 'grapevine ledger compare', and report a difference. The finding lasts until a restart."),
    PRIVATE_DATA_MISSING(
            ERROR,
            Effect.READY,
            "A private write set has been missing for ten minutes.",
            "Start a collection member's peer that has the data. 'grapevine ledger missing' lists the write sets, and 'grapevine ledger reconcile' pulls them now. If no peer has the data, run 'grapevine ledger missing --accept-loss'."),
    PRIVATE_READS_REFUSED(
            ERROR,
            Effect.READY,
            "Queries or DeliverWithPrivateData streams of a collection fail, because a write set has been missing for ten seconds, a key has outlived its missing write set, or a read has lacked other private data in the last ten minutes.",
            "Start a collection member's peer that has the data, and run 'grapevine ledger reconcile'. To let reads omit the data, run 'grapevine ledger missing --accept-loss', or list the collection in peer.gossip.pvtData.acceptLoss."),
    TRANSIENT_STORE_FULL(
            ERROR,
            Effect.READY,
            "In the last ten minutes, the peer has refused a private write set: its own because the disk is running short, or another peer's because of that peer's quota.",
            "'grapevine ledger uncommitted' lists the write sets, and with --drop it removes those that will not be submitted. Or free disk space. For other peers' write sets, raise peer.gossip.pvtData.transientstoreMaxSize and restart the peer."),
    ERASURE_BLOCKED(
            WARNING,
            Effect.READY,
            "Purged or expired private data may still be in old files of the data directory, which the peer does not delete by itself.",
            "Remove the reported obstacle, and run 'grapevine ledger erase'. If only those files have some other data, save what you need, and add --accept-loss."),
    PRIVATE_DATA_UNFORWARDED(
            ERROR,
            Effect.READY,
            "In the last ten minutes, a gossip service has failed to forward a private write set to requiredPeerCount peers, so an endorsement may have failed.",
            "Check that the service reaches the peers of the collection's organisations. Without peer.gossip.externalEndpoint, it knows only their anchor peers."),
    EVENTS_LOST(
            WARNING,
            Effect.READY,
            "In the last ten minutes, an application's listener has missed messages, events or blocks.",
            "Make the listener faster, or check its executor. Subscription.onLoss tells the application which listener it is."),
    LEDGER_SLOW(
            WARNING,
            Effect.READY,
            "A call of an application's own ledger has waited or run for 5 s.",
            "Check the ledger's disk or database. The gossip service fetches blocks only as fast as the ledger stores them."),
    LEDGER_UNREADABLE(
            ERROR,
            Effect.READY,
            "An application's own ledger has failed to return a block, or has returned a damaged one.",
            "Fix the reported cause; the gossip service retries every few seconds. Other peers must get the block elsewhere until then."),
    VALIDATION_CODES_MISSING(
            ERROR,
            Effect.READY,
            "An application that follows a channel with validation codes has waited ten seconds for those of a stored block. The gossip service still replicates.",
            "Run a whole peer of this organisation that has the block, and allow the service's identity in the channel's ACL event/Block."),
    BACKUP_FAILING(
            ERROR,
            Effect.READY,
            "A scheduled backup has failed, or has been due for a whole interval and at least an hour.",
            "Fix the reported cause; the peer retries within five minutes."),
    HEAP_TOO_SMALL(
            NOTE,
            Effect.READY,
            "The channel allows blocks that do not fit the heap.",
            "Give the peer the reported amount of memory, or lower AbsoluteMaxBytes in the channel's configuration."),
    CHAINCODE_STARTING(NOTE, Effect.READY, "A chaincode is being built or launched.", "Wait until it has connected."),
    CHAINCODE_NOT_INSTALLED(
            ERROR,
            Effect.READY,
            "No live peer of this organisation has the package that it has approved for a committed chaincode.",
            "Start a peer that has the package, or install it. If the organisation no longer runs the chaincode, approve its definition without a package ID."),
    CHAINCODE_NOT_APPROVED(
            ERROR,
            Effect.READY,
            "Other organisations have committed a new definition of a chaincode that this peer has run, and this organisation has not approved it.",
            "Review the definition with `grapevine chaincode list`, and approve it with `grapevine chaincode deploy`. If the organisation no longer runs the chaincode, approve its definition without a package ID."),
    POLICY_UNSATISFIABLE(
            ERROR,
            Effect.READY,
            "The channel's organisations cannot satisfy a policy of a chaincode that this organisation runs, or of one of its collections.",
            "Deploy a definition with another policy, or add the missing organisation or policy to the channel's configuration."),
    ENDORSERS_OFFLINE(
            ERROR,
            Effect.READY,
            "The peers of this organisation that have a chaincode's package have all gone offline.",
            "Start one of them. To keep the chaincode available without them, install its package on another peer."),
    CHAINCODE_FAILING(
            ERROR,
            Effect.READY,
            "A chaincode cannot be built, launched or reached.",
            "Fix the reported cause. The peer retries by itself, or at the next proposal if the cause says so."),
    INDEXES_INVALID(
            ERROR,
            Effect.READY,
            "A chaincode package has invalid index definitions.",
            "Correct the files and deploy the package again.");

    private enum Effect {
        READY,
        UNREADY
    }

    private final Severity severity;
    private final Effect effect;
    private final String cause;
    private final String remedy;

    Problem(Severity severity, Effect effect, String cause, String remedy) {
        this.severity = severity;
        this.effect = effect;
        this.cause = cause;
        this.remedy = remedy;
    }

    /** The name in metrics and reports. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The manual's sentence about when this finding is raised. */
    public String cause() {
        return cause;
    }

    /** Returns the finding for a part of the node. */
    public HealthFinding of(String component, String reason) {
        return finding("", component, reason);
    }

    /** Returns the finding for a channel. */
    public HealthFinding in(ChannelId channel, String reason) {
        return in(channel, "channel " + channel, reason);
    }

    /** Returns the finding for a part of a channel. */
    public HealthFinding in(ChannelId channel, String component, String reason) {
        return finding(channel.name(), component, reason);
    }

    private HealthFinding finding(String channel, String component, String reason) {
        return new HealthFinding(label(), severity, effect == Effect.UNREADY, channel, component, reason, remedy);
    }
}
