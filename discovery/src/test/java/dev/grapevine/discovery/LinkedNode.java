package dev.grapevine.discovery;

import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.GossipComm;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.crypto.IdentityStore;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.RecordingMeters;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.List;

/** A peer with the production discovery and links, in virtual time. */
final class LinkedNode {
    final SigningIdentity identity;
    final VirtualTime.Node loop;
    final MemoryTransport transport;
    final IncarnationStore incarnations = IncarnationStore.inMemory();
    final Discovery discovery;
    final GossipComm comm;
    final RecordingMeters meters = new RecordingMeters();

    LinkedNode(VirtualTime time, MemoryNetwork network, String name) {
        this(time, network, name, true, "n0:7051");
    }

    LinkedNode(VirtualTime time, MemoryNetwork network, String name, boolean extensions, String... bootstrap) {
        this(
                time,
                network,
                name,
                name + ":7051",
                DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, name + ":7051")
                        .with(MembershipKeys.BOOTSTRAP, List.of(bootstrap))
                        .with(ExtensionKeys.EXTENSIONS, extensions)));
    }

    /** @param address where it listens, whatever it advertises */
    LinkedNode(VirtualTime time, MemoryNetwork network, String name, String address, DiscoveryConfig config) {
        loop = time.newNode();
        ModelledCrypto crypto = new ModelledCrypto(TestNetwork.ORG1);
        identity = ModelledCrypto.identity(TestNetwork.ORG1, name);
        IdentityStore identities = new IdentityStore(crypto, identity, 1000, loop.wallTime());
        RejectionLog rejections = new RejectionLog(loop, meters);

        transport = network.newTransport(address, loop);
        comm = new GossipComm(
                SettingValues.DEFAULTS.with(ExtensionKeys.EXTENSIONS, config.get(ExtensionKeys.EXTENSIONS)),
                transport,
                identity,
                identities,
                loop,
                loop,
                rejections,
                MemoryBudget.AMPLE,
                meters);
        discovery = new Discovery(
                config,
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
                incarnations,
                MembershipSnapshotStore.NONE);
        comm.onMessage(discovery::handle);
        loop.execute(comm::start);
        loop.execute(discovery::start);
    }

    private void push(SignedGossipMessage message) {
        PeerSelection.pick(discovery.membership().alive(), 3, loop.random())
                .forEach(member -> comm.send(message, member.remotePeer()));
    }

    boolean seesAll(List<LinkedNode> nodes) {
        return discovery.membership().alive().size() == nodes.size() - 1
                && nodes.stream().allMatch(node -> discovery.membership().isAlive(node.identity.pkiId()));
    }
}
