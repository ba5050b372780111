package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.laboratory.bench.LoadChaincode;
import dev.grapevine.laboratory.bench.ValidChains;
import dev.grapevine.proto.MspId;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/** Joins peers to the measured channel and deploys the chaincode, as their administrators would. Each method takes ways to connect as one. */
public record Deployment(ValidChains chain, LoadChaincode chaincode) {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration LIMIT = Duration.ofMinutes(1);

    /** Joins a peer, and installs the chaincode on it. */
    public void join(Supplier<Connection> peer) {
        try (Connection admin = peer.get()) {
            new PeerClient(admin).join(Input.read(chain.genesis(ValidChains.FIRST)));
            boolean unused = new LifecycleClient(admin, "").install(chaincode.packageId(), chaincode.file());
        }
    }

    /** Approves and commits the definition through one peer of each organisation. Private data must reach one other peer. */
    public void define(List<Supplier<Connection>> peers, int maxPeerCount) {
        define(peers, maxPeerCount, chain.network().organisations().size());
    }

    /** Does the same with a collection that has only this number of organisations, beginning with the first. */
    public void define(List<Supplier<Connection>> peers, int maxPeerCount, int collectionMembers) {
        List<MspId> members = chain.network().organisations().stream()
                .map(organisation -> organisation.mspId())
                .toList();
        ApproveChaincodeDefinitionForMyOrgArgs definition =
                chaincode.definition(members.subList(0, collectionMembers), 1, maxPeerCount);
        peers.forEach(peer -> administer(peer, lifecycle -> lifecycle.approve(definition)));
        administer(
                peers.get(0),
                lifecycle -> lifecycle.commit(
                        definition, members.stream().map(MspId::name).toList()));
    }

    /** A step is repeated because it fails until the orderer has elected itself and the endorsers have committed the step before. */
    private static void administer(Supplier<Connection> peer, Consumer<LifecycleClient> step) {
        long limit = System.nanoTime() + LIMIT.toNanos();
        try (Connection admin = peer.get()) {
            Await.until("the chaincode is not deployed", INTERVAL, () -> {
                try {
                    step.accept(new LifecycleClient(admin, Testbed.CHANNEL));
                    return true;
                } catch (CommandFailure e) {
                    if (System.nanoTime() - limit > 0) {
                        throw e;
                    }
                    return false;
                }
            });
        }
    }
}
