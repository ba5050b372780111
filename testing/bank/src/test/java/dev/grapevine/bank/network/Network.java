package dev.grapevine.bank.network;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.checks.Journal;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.crypto.msp.NodeRole;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.pkcs11.SoftHsm;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.hyperledger.fabric.client.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * One channel with two organisations. Each has a founder, which is a peer that has joined from the genesis block and stays. Further peers join
 * from snapshots or start on backups during the run, and are retired again.
 */
public final class Network implements AutoCloseable {
    public static final ChannelId CHANNEL = new ChannelId("bank");
    static final String HOST = "127.0.0.1";
    private static final int OPENED_AT_ONCE = 10;

    private final Path directory;
    private final boolean couchDb;
    private final Journal journal = new Journal();
    private final NetworkDescription description;
    private final List<Organisation> organisations;
    private final IssuedCertificate user;

    /** Every peer that has been launched and not retired, the founders first. */
    private final List<Peer> launched = new CopyOnWriteArrayList<>();

    private final List<Peer> joined = new CopyOnWriteArrayList<>();
    private @Nullable Orderer orderer;
    private @Nullable Deployment deployment;
    private Map<String, String> variables = Map.of();
    private int joiners;

    /** The Java shim has five threads by default. */
    private int shimThreads = 5;

    /** @param couchDb whether the peers behave as with CouchDB, which adds rich queries and indexes */
    public Network(Path directory, boolean couchDb) throws IOException {
        this.couchDb = couchDb;
        this.directory = directory;
        this.description = NetworkDescription.local(directory, 2, 1);
        description.generate();
        Organisation first = new Organisation(description, 1);
        this.organisations = List.of(first, new Organisation(description, 2));
        this.user = first.issue("application", NodeRole.CLIENT, first.distantExpiry());
    }

    /** Starts the founders and the orderer, deploys the chaincodes and opens the accounts. */
    public void start() throws IOException {
        deployment = new Deployment(directory, false, List.of("balance"));
        for (Organisation organisation : organisations) {
            Peer founder = new Peer(this, "founder" + (launched.size() + 1), organisation);
            if (launched.isEmpty() && SoftHsm.isInstalled()) {
                founder.useHsm();
            }
            launched.add(founder);
            founder.launch(founder, true);
        }
        orderer = new Orderer(description, directory, List.copyOf(launched));
        Concurrently.forEach(launched, founder -> {
            founder.awaitStarted();
            join(founder, client -> client.join(orderer.genesis().toByteString()));
        });
        Concurrently.forEach(
                Deployment.CHAINCODES,
                chaincode -> joined.forEach(founder -> deployment.deploy(chaincode, founder, founder)));
        openAccounts();
    }

    /**
     * Starts a smaller network instead: the first organisation's founder with the bank chaincode, without accounts or listeners.
     *
     * @param environment further variables for the peer's process
     */
    public Peer startAlone(Map<String, String> environment, int chaincodeThreads, List<String> indexedFields)
            throws IOException {
        variables = environment;
        shimThreads = chaincodeThreads;
        deployment = new Deployment(directory, true, indexedFields);
        Peer peer = new Peer(this, "founder1", organisations.get(0));
        launched.add(peer);
        peer.launch(peer, true);
        orderer = new Orderer(description, directory, List.of(peer));
        peer.awaitStarted();
        Await.success(
                "joining " + peer,
                () -> new PeerClient(peer.admin()).join(orderer.genesis().toByteString()));
        deployment.deploy(BankContract.BANK, peer, peer);
        return peer;
    }

    int shimThreads() {
        return shimThreads;
    }

    Map<String, String> variables() {
        return variables;
    }

    private void join(Peer peer, Consumer<PeerClient> request) {
        PeerClient client = new PeerClient(peer.admin());
        Await.success("joining " + peer, () -> {
            if (!client.channels().contains(CHANNEL.name())) {
                request.accept(client);
            }
        });
        peer.listen();
        joined.add(peer);
    }

    /** Each transaction opens only a few accounts, so that it stays within the chaincode's timeout on a slow machine. */
    private void openAccounts() {
        Client client = joined.get(0).client();
        List<Transaction> openings = IntStream.iterate(
                        0, first -> first < Book.ACCOUNTS, first -> first + OPENED_AT_ONCE)
                .mapToObj(first -> Call.open(first, Math.min(first + OPENED_AT_ONCE, Book.ACCOUNTS)))
                .map(call -> Await.result("endorsing an opening", () -> client.endorse(call)))
                .toList();
        Concurrently.forEach(openings, opening -> Await.success("committing an opening", () -> client.commit(opening)));
        long height = orderer.height();
        Await.until("the accounts are open", () -> joined.stream().allMatch(peer -> peer.height() >= height));
    }

    /**
     * Adds a peer with a new identity, which joins from a snapshot.
     *
     * @param leader whether the peer pulls blocks from the orderer; otherwise it gets them by gossip
     */
    public synchronized void addPeer(Organisation organisation, boolean leader, Path snapshot) throws IOException {
        Peer founder = launched.get(organisations.indexOf(organisation));
        Peer peer = new Peer(this, "joiner" + ++joiners, organisation);
        launched.add(peer);
        peer.launch(founder, leader);
        peer.awaitStarted();
        Deployment.CHAINCODES.forEach(chaincode -> deployment.deploy(chaincode, founder, peer));
        join(peer, client -> client.joinWithSnapshot(snapshot.toString()));
    }

    /** Adds a peer with a new identity, which starts on another peer's newest backup. Nothing is installed on it, and it joins no channel. */
    public synchronized void addRestoredPeer(Peer original, boolean leader) throws IOException {
        Peer peer = new Peer(this, "restored" + ++joiners, original.organisation());
        launched.add(peer);
        try {
            original.backups().restoreInto(peer.dataDirectory());
        } catch (IOException e) {
            throw new AssertionError("the backup of " + original + " cannot be restored", e);
        }
        peer.launch(launched.get(organisations.indexOf(original.organisation())), leader);
        peer.awaitStarted();
        Deployment.CHAINCODES.forEach(chaincode -> deployment.serve(chaincode, peer));
        peer.listen(original.id().historyFrom());
        joined.add(peer);
    }

    /** Adds a peer with a new identity, which starts in the directory of a Go peer that had the first founder's blocks. */
    public synchronized void addSuccessor(Organisation organisation, boolean leader) throws IOException {
        Peer founder = launched.get(organisations.indexOf(organisation));
        Peer peer = new Peer(this, "successor" + ++joiners, organisation);
        launched.add(peer);
        Await.success("writing a Go peer's blocks", () -> GoPeerFiles.write(peer));
        peer.launch(founder, leader);
        peer.awaitStarted();
        Deployment.CHAINCODES.forEach(chaincode -> deployment.deploy(chaincode, founder, peer));
        peer.listen();
        joined.add(peer);
    }

    /** The first founder, which is the only peer that always has the whole chain. */
    public Peer keeper() {
        return launched.get(0);
    }

    /** Retires all joiners but the newest. Their chains are read once more for the checks. */
    public void retireOldJoiners() {
        while (launched.size() > organisations.size() + 1) {
            Peer peer = launched.get(organisations.size());
            peer.listeners().readAgain(peer.height());
            joined.remove(peer);
            launched.remove(peer);
            peer.close();
        }
    }

    /** Waits until every peer has every ordered block, and reads all their chains once more for the checks. */
    public void settle() {
        long height = orderer.height();
        Concurrently.forEach(joined, peer -> peer.listeners().readAgain(height));
    }

    /** Has every peer write the stacks of its threads into its log. */
    public void dumpThreads() throws IOException, InterruptedException {
        for (Peer peer : launched) {
            peer.dumpThreads();
        }
    }

    /** The peers that have joined the channel, in the order of their launch. */
    public List<Peer> peers() {
        return launched.stream().filter(joined::contains).toList();
    }

    public boolean usesCouchDb() {
        return couchDb;
    }

    public List<Organisation> organisations() {
        return organisations;
    }

    public Orderer orderer() {
        return orderer;
    }

    public Journal journal() {
        return journal;
    }

    Path directory() {
        return directory;
    }

    /** The certificate of the application's user, a client of the first organisation. */
    IssuedCertificate user() {
        return user;
    }

    @Override
    public void close() {
        launched.forEach(Peer::close);
        if (orderer != null) {
            orderer.close();
        }
    }
}
