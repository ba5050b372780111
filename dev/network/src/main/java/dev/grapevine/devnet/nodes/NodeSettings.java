package dev.grapevine.devnet.nodes;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.check.ContractChecks;
import dev.grapevine.devnet.contract.ContractLauncher;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.report.ProposalReport;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.PeerOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The settings and resources with which the nodes start. They stay the same when the nodes restart.
 *
 * @param state the directory for the data of all nodes
 * @param output receives the lines for the developer
 */
public record NodeSettings(
        Layout layout,
        Path state,
        StateDatabase database,
        List<RunningContract> contracts,
        ContractChecks checks,
        ProposalReport proposals,
        NodeResources resources,
        Consumer<String> output) {
    /** This timeout stands for none. */
    public static final Duration UNLIMITED = Duration.ofDays(20);

    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(30);

    PeerOptions peer(OrganisationPeer self) {
        exemptFromProxy();
        MemberFiles member = self.files();
        PeerSpec peer = PeerSpec.of(member, self.endpoint(), state.resolve(member.name()))
                .with(
                        "peer.listenAddress",
                        layout.exposure().listening(self.endpoint().port()).toString())
                .with(
                        "peer.gossip.externalEndpoint",
                        layout.exposure().announced(self.endpoint()).toString())
                .with("peer.tls.clientAuthRequired", false)
                // The first TLS handshakes of a cold JVM can take seconds on a busy build server.
                .with("peer.gossip.dialTimeout", DIAL_TIMEOUT)
                .with("peer.gossip.connTimeout", DIAL_TIMEOUT)
                .with("peer.deliveryclient.connTimeout", DIAL_TIMEOUT)
                // A proposal may wait for a build or a debugger.
                .with("peer.gateway.endorsementTimeout", UNLIMITED);
        if (!layout.hasTls()) {
            peer = peer.with("peer.tls.enabled", false);
        }
        if (contracts.stream().anyMatch(contract -> contract.spec().debugged())) {
            peer = peer.with("chaincode.startuptimeout", UNLIMITED).with("chaincode.executetimeout", UNLIMITED);
        }
        LaunchSettings usual = LaunchSettings.servicesOnly();
        return peer.options()
                .with("ledger.state.stateDatabase", database)
                .withLaunch(new LaunchSettings(
                        usual.installTimeout(),
                        usual.server(),
                        List.of(),
                        List.of(context -> new ContractLauncher(contracts, self))));
    }

    /** The nodes may dial each other under the host for containers, which a site's proxy does not know. */
    private void exemptFromProxy() {
        Stream.concat(
                        Stream.of(layout.orderer().endpoint()),
                        layout.peers().stream().map(OrganisationPeer::endpoint))
                .map(layout.exposure()::announced)
                .forEach(ProxyRule.ofProcess()::exemptOwnServer);
    }
}
