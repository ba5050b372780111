package dev.grapevine.cli.warmup;

import static dev.grapevine.cli.warmup.ScratchNetwork.CHANNEL;
import static dev.grapevine.cli.warmup.ScratchNetwork.PATIENCE_SECONDS;

import com.google.common.io.Closer;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.cli.chaincode.ServicePackage;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.EndorserClient;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.LifecycleClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.ledger.compose.DefinitionChanges;
import dev.grapevine.peer.GossipPeer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.hyperledger.fabric.protos.peer.lifecycle.ApproveChaincodeDefinitionForMyOrgArgs;

/**
 * The work of a warm-up, in steps of some milliseconds. A leader endorses proposals and commits them in blocks, a follower gets those blocks by
 * gossip, and a client listens for the commits of both. Every answer is checked, since a refusal would warm the wrong code.
 */
public final class Exercise {
    private static final String CHAINCODE = "scripted";
    private static final int OK = 200;

    private static final int PROPOSALS_AT_ONCE = 16;
    private static final int BURSTS_OF_ROUND = 3;
    private static final int MOST_TRANSACTIONS = 4;
    private static final int SMALL_VALUE = 200;

    /** A large transaction spans several TLS records and HTTP/2 frames. */
    private static final int LARGE_VALUE = 48 << 10;

    private static final int ROUNDS_PER_LARGE_VALUE = 8;

    private final Pace pace;
    private final SplittableRandom random = new SplittableRandom(0);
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

    /** Runs every kind of step without pauses, so that the JVM loads all classes that they need. */
    public static void rehearse(Path parent)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        new Exercise(() -> {}).run(parent, 1, 1);
    }

    /** Runs rounds with a block each, and then rounds with a block and proposals, in a new directory below {@code parent}. */
    void run(Path parent, int roundsOfBlocks, int rounds)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        pace.awaitTurn();
        try (ScratchDirectory directory = new ScratchDirectory(parent);
                Closer closer = Closer.create()) {
            try {
                ScratchNetwork network = new ScratchNetwork(directory.claim(), closer, pace);
                Connection client = start(network);
                deploy(network, client);
                for (int round = 0; round < roundsOfBlocks + rounds; round++) {
                    block(network, client, round);
                    if (round >= roundsOfBlocks) {
                        propose(client);
                    }
                }
            } finally {
                // An interrupt has ended the exercise, and must not also cut the waits of its shutdown short.
                Thread.interrupted();
            }
        }
    }

    /** Starts both peers, and returns a connection to the leader. */
    private Connection start(ScratchNetwork network)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        pace.awaitTurn();
        GossipPeer leader = network.startPeer(Optional.empty());
        Connection client = join(network, leader);
        pace.awaitTurn();
        listen(client);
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
        return administrator;
    }

    private void deploy(ScratchNetwork network, Connection client)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        pace.awaitTurn();
        ByteString file = ServicePackage.of(CHAINCODE, network.chaincodeConnection());
        String id = PackageId.of(CHAINCODE, file).text();
        network.registerChaincodeAs(id);
        boolean unused = new LifecycleClient(client, "").install(id, file);
        var definition = ApproveChaincodeDefinitionForMyOrgArgs.newBuilder()
                .setName(CHAINCODE)
                .setVersion("1")
                .setSequence(1);
        // The arguments of a commit are those of an approval, without the package.
        ByteString toCommit = definition.build().toByteString();
        definition.getSourceBuilder().getLocalPackageBuilder().setPackageId(id);
        ByteString toApprove = definition.build().toByteString();
        String lifecycle = DefinitionChanges.LIFECYCLE;
        commit(network, List.of(endorse(network, client, lifecycle, "ApproveChaincodeDefinitionForMyOrg", toApprove)));
        commit(network, List.of(endorse(network, client, lifecycle, "CommitChaincodeDefinition", toCommit)));
    }

    private void block(ScratchNetwork network, Connection client, int round)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        List<ByteString> transactions = new ArrayList<>();
        byte[] value = new byte[round % ROUNDS_PER_LARGE_VALUE == 0 ? LARGE_VALUE : SMALL_VALUE];
        for (int count = 0; count <= round % MOST_TRANSACTIONS; count++) {
            random.nextBytes(value);
            transactions.add(endorse(network, client, CHAINCODE, "write", ByteString.copyFrom(value)));
        }
        commit(network, transactions);
    }

    private ByteString endorse(
            ScratchNetwork network, Connection client, String chaincode, String function, ByteString argument)
            throws IOException, InterruptedException {
        pace.awaitTurn();
        ByteString transaction = new EndorserClient(client, CHANNEL.name())
                .transaction(network.secondEndorser(), chaincode, function, argument)
                .toByteString();
        proposals++;
        return transaction;
    }

    private void commit(ScratchNetwork network, List<ByteString> transactions)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        pace.awaitTurn();
        BlockHeader sent = network.feed().send(last, transactions);
        // The follower may commit first, and the leader endorses the next proposal, so both peers must report.
        awaitCommit(sent, transactions.size());
        awaitCommit(sent, transactions.size());
        last = sent;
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

    /** Calls the gateway, and then the endorser with many proposals at once. These transactions are not committed. */
    private void propose(Connection client)
            throws IOException, ExecutionException, InterruptedException, TimeoutException {
        GatewayClient gateway = new GatewayClient(client, CHANNEL.name());
        GatewayClient.Call call = GatewayClient.Call.of(CHAINCODE, List.of("write", "v".repeat(SMALL_VALUE)));
        pace.awaitTurn();
        gateway.evaluate(call);
        gateway.endorse(call, List.of(client.mspId()));
        proposals += 2;
        for (int burst = 0; burst < BURSTS_OF_ROUND; burst++) {
            pace.awaitTurn();
            List<Future<ProposalResponse>> answers = new ArrayList<>();
            while (answers.size() < PROPOSALS_AT_ONCE) {
                answers.add(EndorserGrpc.newFutureStub(client.channel())
                        .withExecutor(Runnable::run)
                        .processProposal(gateway.propose(call).signed()));
            }
            for (Future<ProposalResponse> answer : answers) {
                ProposalResponse response = answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
                if (response.getResponse().getStatus() != OK) {
                    throw new IllegalStateException(
                            "a proposal was refused: " + response.getResponse().getMessage());
                }
                proposals++;
            }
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
