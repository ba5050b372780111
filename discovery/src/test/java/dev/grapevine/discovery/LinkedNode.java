package dev.grapevine.discovery;

import dev.grapevine.comm.CommConfig;
import dev.grapevine.comm.GossipComm;
import dev.grapevine.comm.Transport;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.MemoryBudget;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.RejectionLog;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.time.VirtualTime;
import java.util.List;

/** A peer with the production discovery and links, in virtual time. */
final class LinkedNode {
    final SigningIdentity identity;
    final VirtualTime.Node loop;
    final Transport transport;
    final Discovery discovery;
    final GossipComm comm;
    final RecordingMeters meters = new RecordingMeters();

    LinkedNode(VirtualTime time, MemoryNetwork network, String name) {
        this(time, network, name, true, "n0:7051");
    }

    LinkedNode(VirtualTime time, MemoryNetwork network, String name, boolean extensions, String... bootstrap) {
        loop = time.newNode();
        ModelledCrypto crypto = new ModelledCrypto(TestNetwork.ORG1);
        identity = ModelledCrypto.identity(TestNetwork.ORG1, name);
        IdentityStore identities = new IdentityStore(crypto, identity, 1000, loop.wallTime());
        RejectionLog rejections = new RejectionLog(loop, meters);
        String endpoint = name + ":7051";
        transport = network.newTransport(endpoint, loop);
        comm = new GossipComm(
                CommConfig.defaults().withExtensions(extensions),
                transport,
                identity,
                identities,
                loop,
                loop,
                rejections,
                MemoryBudget.AMPLE,
                meters);
        discovery = new Discovery(
                DiscoveryConfig.defaults(endpoint).withBootstrap(bootstrap).withExtensions(extensions),
                membership -> new NodePorts(
                        loop,
                        loop,
                        comm,
                        membership,
                        identities,
                        crypto,
                        identity,
                        rejections,
                        new InnerMessages(100),
                        meters),
                (message, from) -> push(message),
                IncarnationStore.inMemory(),
                MembershipSnapshotStore.NONE);
        comm.onMessage(discovery::handle);
        loop.execute(comm::start);
        loop.execute(discovery::start);
    }

    private void push(SignedGossipMessage message) {
        PeerSelection.pick(discovery.alive(), 3, loop.random())
                .forEach(member -> comm.send(message, member.remotePeer()));
    }

    boolean seesAll(List<LinkedNode> nodes) {
        return discovery.alive().size() == nodes.size() - 1
                && nodes.stream().allMatch(node -> discovery.isAlive(node.identity.pkiId()));
    }
}
