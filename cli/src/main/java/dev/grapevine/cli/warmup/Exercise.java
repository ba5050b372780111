package dev.grapevine.cli.warmup;

import static dev.grapevine.cli.warmup.ScratchContract.SMALL_VALUE;
import static dev.grapevine.cli.warmup.ScratchNetwork.CHANNEL;
import static dev.grapevine.cli.warmup.ScratchNetwork.PATIENCE_SECONDS;

import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.peer.GossipPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.CommitStatusResponse;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/**
 * The work of a warm-up, in steps of some milliseconds. A client sends transactions through the gateway of a leader, and listens for their
 * commits at a follower, which endorses too and gets the blocks by gossip. Every answer is checked, since a refusal would warm the wrong code.
 */
public final class Exercise {
    private static final int MOST_TRANSACTIONS = 4;
    private static final int ROUNDS_PER_FULL_BLOCK = 4;
    private static final long RETRY_MILLIS = 20;

    /** A large transaction spans several TLS records and HTTP/2 frames. */
    private static final int LARGE_VALUE = 48 << 10;

    private static final int ROUNDS_PER_LARGE_VALUE = 8;

    /** A rehearsal compiles a method after 100 calls, so this covers the methods that run once in a round. */
    private static final int REHEARSED_ROUNDS = 120;

    private final Pace pace;

    private final BlockingQueue<DeliverResponse> commits = new LinkedBlockingQueue<>();
    private BlockHeader last = BlockHeader.getDefaultInstance();
    private int proposals;

    /** Holds the exercise back between its steps. */
    @FunctionalInterface
    interface Pace {
        /** Returns when the next step may begin, or ends the exercise with an exception. */
        void awaitTurn() throws IOException, InterruptedException;
    }

    Exercise(Pace pace) {
        this.pace = pace;
    }

    /** Runs every kind of step without pauses, so that the JVM can record the classes and the profiles of a warm-up. */
    public static void rehearse(Path parent)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        // A peer's log has this filter too, and code that was profiled without it would be discarded.
        Muting.install();
        new Exercise(() -> {}).run(parent, REHEARSED_ROUNDS);
    }

    /** Runs rounds with a block each, in a new directory below {@code parent}. */
    void run(Path parent, int rounds) throws IOException, ExecutionException, InterruptedException, TimeoutException {
        pace.awaitTurn();
        try (ScratchDirectory directory = new ScratchDirectory(parent);
                Closer closer = Closer.create()) {
            try {
                ScratchNetwork network = new ScratchNetwork(directory.claim(), closer, pace);
                pace.awaitTurn();
                GossipPeer leader = network.startPeer(Optional.empty());
                GatewayClient client = new GatewayClient(start(network, leader), CHANNEL.name());
                deploy(network, client);
                commit(network, client, List.of(ScratchContract.fill(false), ScratchContract.fill(true)));
                Queries queries = new Queries(client);
                queries.listenForEvents();
                for (int round = 0; round < rounds; round++) {
                    String transaction = transact(network, client, round);
                    pace.awaitTurn();
                    proposals += queries.call(round);
                    pace.awaitTurn();
                    queries.lookUp(last.getNumber(), transaction);
                    pace.awaitTurn();
                    try (Connection newcomer = network.connect(leader)) {
                        new PeerClient(newcomer).info(CHANNEL.name());
                    }
                }
                pace.awaitTurn();
                network.organisation().buildSignatureTables();
            } finally {
                // An interrupt has ended the exercise, and must not also cut the waits of its shutdown short.
                Thread.interrupted();
            }
        }
    }

    /** Starts the follower, has both peers join the channel, and returns a connection to the leader. */
    private Connection start(ScratchNetwork network, GossipPeer leader)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        Connection client = join(network, leader);
        pace.awaitTurn();
        listen(join(network, network.startPeer(Optional.of(leader))));
        last = network.genesis().getHeader();
        return client;
    }

    private void listen(Connection listener) {
        SeekInfo.Builder seek = SeekInfo.newBuilder();
        seek.getStartBuilder().getSpecifiedBuilder().setNumber(1);
        seek.getStopBuilder().getSpecifiedBuilder().setNumber(Long.MAX_VALUE);
        DeliverGrpc.newStub(listener.channel())
                .deliverFiltered(new Listener<>(commits::add))
                .onNext(listener.envelope(
                        HeaderType.DELIVER_SEEK_INFO,
                        CHANNEL.name(),
                        seek.build().toByteString()));
    }

    private Connection join(ScratchNetwork network, GossipPeer peer) throws IOException, InterruptedException {
        pace.awaitTurn();
        Connection administrator = network.connect(peer);
        new PeerClient(administrator).join(network.genesis().toByteString());
        boolean unused =
                new LifecycleClient(administrator, "").install(network.packageId(), network.chaincodePackage());
        return administrator;
    }

    private void deploy(ScratchNetwork network, GatewayClient client)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        var definition = ScratchContract.definition(client.connection().mspId());
        // The arguments of a commit are those of an approval, without the package.
        ByteString toCommit = definition.build().toByteString();
        definition.getSourceBuilder().getLocalPackageBuilder().setPackageId(network.packageId());
        commit(
                network,
                client,
                List.of(lifecycle(
                        "ApproveChaincodeDefinitionForMyOrg", definition.build().toByteString())));
        commit(network, client, List.of(lifecycle("CommitChaincodeDefinition", toCommit)));
        awaitEndorsers(client);
    }

    private static GatewayClient.Call lifecycle(String function, ByteString argument) {
        return new GatewayClient.Call(
                DefinitionChanges.LIFECYCLE,
                ChaincodeInput.newBuilder()
                        .addArgs(ByteString.copyFromUtf8(function))
                        .addArgs(argument)
                        .build(),
                Map.of());
    }

    /** The peers announce the chaincode to each other a moment after they have committed its definition. */
    private void awaitEndorsers(GatewayClient client) throws IOException, InterruptedException {
        for (long left = TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS); ; left -= RETRY_MILLIS) {
            pace.awaitTurn();
            try {
                client.endorse(ScratchContract.write(SMALL_VALUE, true), List.of());
                return;
            } catch (CommandFailure notYet) {
                if (left <= 0) {
                    throw notYet;
                }
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(RETRY_MILLIS));
            }
        }
    }

    /** Most blocks have one transaction, for the code that runs once in each block. Returns the ID of the last transaction. */
    private String transact(ScratchNetwork network, GatewayClient client, int round)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        List<GatewayClient.Call> calls = new ArrayList<>();
        calls.add(ScratchContract.write(round % ROUNDS_PER_LARGE_VALUE == 1 ? LARGE_VALUE : SMALL_VALUE, false));
        while (round % ROUNDS_PER_FULL_BLOCK == 0 && calls.size() < MOST_TRANSACTIONS) {
            calls.add(ScratchContract.write(SMALL_VALUE, calls.size() % 2 == 1));
        }
        return commit(network, client, calls);
    }

    private String commit(ScratchNetwork network, GatewayClient client, List<GatewayClient.Call> calls)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        List<Future<CommitStatusResponse>> statuses = new ArrayList<>();
        String id = "";
        for (GatewayClient.Call call : calls) {
            pace.awaitTurn();
            GatewayClient.Endorsed transaction = client.endorse(call, List.of());
            proposals++;
            client.submit(transaction);
            id = transaction.id();
            statuses.add(GatewayGrpc.newFutureStub(client.connection().channel())
                    .withExecutor(Runnable::run)
                    .commitStatus(client.statusRequest(id)));
        }
        BlockHeader sent = network.feed().send(last);
        awaitCommit(sent, calls.size());
        for (Future<CommitStatusResponse> status : statuses) {
            status.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        last = sent;
        return id;
    }

    private void awaitCommit(BlockHeader sent, int transactions) throws InterruptedException, TimeoutException {
        DeliverResponse event = commits.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (event == null) {
            throw new TimeoutException("block " + sent.getNumber() + " was not committed");
        }
        if (event.getFilteredBlock().getFilteredTransactionsList().stream()
                        .filter(transaction -> transaction.getTxValidationCode() == TxValidationCode.VALID)
                        .count()
                != transactions) {
            throw new IllegalStateException("block " + sent.getNumber() + " has an invalid transaction");
        }
    }

    /** Returns the number of blocks that both peers have committed so far. */
    long blocks() {
        return last.getNumber();
    }

    /** Returns the number of proposals that have been endorsed so far. */
    int proposals() {
        return proposals;
    }
}
