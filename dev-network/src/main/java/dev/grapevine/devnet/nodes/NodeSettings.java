package dev.grapevine.devnet.nodes;

import dev.grapevine.chaincode.hosting.LaunchSettings;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.contract.ContractLauncher;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.Organisation;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.node.NodeResources;
import dev.grapevine.peer.PeerOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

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
        NodeResources resources,
        Consumer<String> output) {
    /** This timeout stands for none. */
    public static final Duration UNLIMITED = Duration.ofDays(20);

    private static final Duration DIAL_TIMEOUT = Duration.ofSeconds(30);

    PeerOptions peer(Organisation organisation) {
        String endpoint = organisation.endpoint().toString();
        Map<String, Object> keys = new HashMap<>();
        keys.put("peer.id", organisation.host());
        keys.put("peer.listenAddress", Organisation.LOOPBACK + ":" + organisation.port());
        keys.put("peer.tls.clientAuthRequired", false);
        keys.put("peer.gossip.externalEndpoint", endpoint);
        keys.put("peer.gossip.useLeaderElection", false);
        keys.put("peer.gossip.orgLeader", true);
        // The first TLS handshakes of a cold JVM can take seconds on a busy build server.
        keys.put("peer.gossip.dialTimeout", DIAL_TIMEOUT);
        keys.put("peer.gossip.connTimeout", DIAL_TIMEOUT);
        keys.put("peer.deliveryclient.connTimeout", DIAL_TIMEOUT);
        // A proposal may wait for a build or a debugger.
        keys.put("peer.gateway.endorsementTimeout", UNLIMITED);
        if (contracts.stream().anyMatch(contract -> contract.spec().debugged())) {
            keys.put("chaincode.startuptimeout", UNLIMITED);
            keys.put("chaincode.executetimeout", UNLIMITED);
        }
        LaunchSettings usual = LaunchSettings.servicesOnly();
        return PeerOptions.embedded(
                        organisation.node().resolve("msp"),
                        organisation.mspId(),
                        endpoint,
                        state.resolve(organisation.host()))
                .withTls(organisation.node().resolve("tls"))
                .with(keys)
                .withStateDatabase(database)
                .withLaunch(new LaunchSettings(
                        usual.installTimeout(),
                        usual.server(),
                        List.of(),
                        List.of(context -> new ContractLauncher(contracts, organisation))));
    }

    /** Loads the identity of a node or user from its directory. */
    static SigningIdentity identity(Organisation organisation, Path member) throws IOException {
        return Outcomes.accepted(
                X509SigningIdentity.ofDirectory(
                        member.resolve("msp"), organisation.mspId(), MspVersion.V3_0, SignatureProvider.fastest()),
                "cannot use the identity in " + member);
    }
}
