package dev.grapevine.devnet.nodes;

import dev.grapevine.chaincode.deploy.Deployment;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.devnet.contract.RunningContract;
import dev.grapevine.devnet.layout.GenesisBlocks;
import dev.grapevine.devnet.layout.Layout;
import dev.grapevine.devnet.layout.OrganisationPeer;
import dev.grapevine.devnet.runner.InProcessNetwork;
import dev.grapevine.devnet.support.Outcomes;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.rocks.RocksLibrary;
import dev.grapevine.orderer.DevelopmentOrderer;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.BroadcastResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** The orderer and the peers, from one start to the next stop. */
public final class Nodes implements Closeable {
    private final NodeSettings settings;
    private final Layout layout;
    private final Map<ChannelId, Block> channels = new LinkedHashMap<>();
    private final InProcessNetwork network;
    private final List<DevPeer> peers = new CopyOnWriteArrayList<>();

    private Nodes(NodeSettings settings) throws IOException {
        this.settings = settings;
        this.layout = settings.layout();
        GenesisBlocks blocks = new GenesisBlocks(layout, settings.state().resolve("channels"), settings.database());
        for (ChannelId channel : layout.channels()) {
            channels.put(channel, blocks.of(channel));
        }
        this.network = new InProcessNetwork(
                layout.network(),
                layout.exposure().listening(layout.orderer().endpoint().port()),
                layout.hasTls(),
                settings.state(),
                channels.values(),
                settings.resources());
    }

    /** Loads the native libraries while the keys are generated. A failure shows when a node needs the library. */
    public static void prepare(Executor threads) {
        CompletableFuture<Void> unused = CompletableFuture.supplyAsync(SignatureProvider::fastest, threads)
                .thenRunAsync(RocksLibrary::load, threads);
    }

    /** Starts the nodes, and returns when every peer can get its contracts endorsed by the others. */
    public static Nodes start(NodeSettings settings) throws IOException {
        Nodes nodes = new Nodes(settings);
        try {
            nodes.open();
            return nodes;
        } catch (IOException | RuntimeException e) {
            nodes.close();
            throw e;
        }
    }

    private void open() throws IOException {
        startPeers();
        for (Map.Entry<ChannelId, Block> channel : channels.entrySet()) {
            join(channel.getKey(), channel.getValue());
        }
        for (RunningContract contract : settings.contracts()) {
            deploy(contract.definition(), contract.channels());
        }
        for (ChannelId channel : layout.channels()) {
            awaitAnnouncements(channel);
        }
    }

    private void startPeers() throws IOException {
        List<CompletableFuture<?>> starts = new ArrayList<>();
        for (OrganisationPeer each : layout.peers()) {
            DevPeer peer = new DevPeer(settings, each, this::highest);
            peers.add(peer);
            starts.add(network.start(peer.peer()));
        }
        for (CompletableFuture<?> start : starts) {
            Outcomes.await(start, "a peer to start");
        }
    }

    private void join(ChannelId channel, Block genesis) throws IOException {
        for (CompletableFuture<Verdict<ChannelId>> join : members(channel).stream()
                .map(peer -> peer.join(channel, genesis))
                .toList()) {
            Outcomes.accepted(Outcomes.await(join, "a peer to join " + channel), "a peer cannot join " + channel);
        }
        awaitCommits(channel);
    }

    private long highest(String channel) {
        return peers.stream().mapToLong(peer -> peer.height(channel)).max().orElse(0);
    }

    /** Returns all peers of a channel's organisations. */
    List<DevPeer> members(ChannelId channel) {
        return peers.stream()
                .filter(peer -> layout.members(channel).contains(peer.organisation()))
                .toList();
    }

    public DevelopmentOrderer orderer() {
        return network.orderer();
    }

    /** Returns an organisation's first peer. */
    public GossipPeer peer(Organisation organisation) {
        return peers.get(layout.peers().indexOf(new OrganisationPeer(organisation, 0)))
                .peer();
    }

    /** Brings a definition into force for all members of some channels, as far as it is not in force yet. */
    public void deploy(ContractSpec.Definition definition, List<ChannelId> channels) throws IOException {
        for (ChannelId channel : channels) {
            deploy(definition, channel);
            settings.checks().deployed(definition, channel);
            awaitAnnouncements(channel);
        }
    }

    private void deploy(ContractSpec.Definition definition, ChannelId channel) throws IOException {
        boolean isUpdate = false;
        try {
            List<Deployment> byOrganisation = new ArrayList<>();
            for (DevPeer peer : members(channel)) {
                Administrator administrator = new Administrator(this, channel, peer);
                administrator.install(definition.packageId(), definition.packageFile());
                if (peer.self().number() == 0) {
                    byOrganisation.add(new Deployment(
                            administrator, definition.name(), Optional.of(committed -> definition.approval())));
                }
            }
            Deployment first = byOrganisation.get(0);
            isUpdate = first.committed().getSequence() > 0;
            byOrganisation.forEach(deployment -> deployment.approve(definition.packageId()));
            if (!first.isInForce()) {
                first.commit(agreed -> true);
            }
        } catch (UncheckedIOException e) {
            IOException cause = Objects.requireNonNull(e.getCause());
            if (cause instanceof InterruptedIOException stopped) {
                throw stopped;
            }
            String advice = isUpdate ? ", unless you undo the change or delete the ledgers with --reset" : "";
            throw new IOException(
                    cause.getMessage() + "; " + definition.name() + " cannot be deployed in " + channel + advice, e);
        }
        // A peer that a later start has added must first pull its organisation's approval.
        for (DevPeer peer : members(channel)) {
            Outcomes.await(
                    () -> peer.in(channel).stream()
                            .anyMatch(runs -> runs.getName().equals(definition.name())),
                    peer.self() + " to offer " + definition.name());
        }
    }

    /** Makes the contracts' first calls that these ledgers still lack. The contracts must be running. */
    public void makeFirstCalls() throws IOException {
        for (RunningContract contract : settings.contracts()) {
            for (ChannelId channel : contract.channels()) {
                new FirstCall(this, channel, contract.spec(), settings.state()).run();
            }
        }
    }

    /** Orders a transaction, and fails unless it is valid. */
    void commit(ChannelId channel, Envelope transaction) throws IOException {
        ChannelLedger ledger = members(channel).get(0).peer().ledger(channel);
        BroadcastResponse response = Outcomes.await(orderer().submit(transaction), "the orderer");
        if (response.getStatus() != Status.SUCCESS) {
            throw new IOException(response.getInfo());
        }
        String id = TransactionParser.id(transaction.toByteString()).toStringUtf8();
        TxValidationCode code = Outcomes.await(ledger.committed(id), "a commit").code();
        if (code != TxValidationCode.VALID) {
            throw new IOException("a transaction of the deployment is invalid: " + code);
        }
        awaitCommits(channel);
    }

    /** Waits until the channel's peers have committed every block that has been cut. */
    public void awaitCommits(ChannelId channel) throws IOException {
        long height = orderer().height(channel).orElseThrow();
        for (DevPeer peer : members(channel)) {
            Outcomes.await(peer.reach(channel.name(), height), peer.self() + " to commit the blocks of " + channel);
        }
    }

    /** A gateway asks only the peers that it has heard announce a chaincode. */
    private void awaitAnnouncements(ChannelId channel) throws IOException {
        for (DevPeer listener : members(channel)) {
            for (DevPeer other : members(channel)) {
                Outcomes.await(
                        () -> listener.equals(other) || hasHeard(listener, other, channel),
                        listener.self() + " to discover " + other.self() + " in " + channel);
            }
        }
    }

    private static boolean hasHeard(DevPeer listener, DevPeer other, ChannelId channel) throws IOException {
        String port = ":" + other.self().endpoint().port();
        return Outcomes.await(listener.peer().peers(channel), "a peer's members").stream()
                .anyMatch(seen -> seen.member().endpoint().endsWith(port)
                        && seen.chaincodes().equals(other.in(channel)));
    }

    @Override
    public void close() throws IOException {
        network.close();
    }
}
