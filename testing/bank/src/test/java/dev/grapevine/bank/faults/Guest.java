package dev.grapevine.bank.faults;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.checks.InvalidCertificatesAreRefused;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.operations.StateQuery;
import dev.grapevine.crypto.generate.IssuedCertificate;
import dev.grapevine.node.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;

/** A client whose certificate becomes invalid while it listens for blocks with private data. */
final class Guest implements AutoCloseable {
    private final Peer peer;
    private final Client client;
    private final AtomicLong lastBlock = new AtomicLong(-1);
    private final CompletableFuture<Void> stream;

    /** Some guests have a blank line behind their certificate, as PEM files often do. */
    Guest(Peer peer, IssuedCertificate certificate, RandomGenerator random) {
        this.peer = peer;
        this.client = peer.connect(certificate, ByteString.copyFromUtf8(random.nextBoolean() ? "\n" : ""));
        this.stream = CompletableFuture.runAsync(this::listen, task -> new Thread(task, "guest").start());
    }

    private void listen() {
        try (CloseableIterator<BlockAndPrivateData> blocks = client.channel()
                .newBlockAndPrivateDataEventsRequest()
                .startBlock(peer.height() - 1)
                .build()
                .getEvents()) {
            blocks.forEachRemaining(
                    block -> lastBlock.set(block.getBlock().getHeader().getNumber()));
        }
    }

    /** Waits for the first block, and throws if the stream ends before. */
    void awaitAdmission() {
        Await.until("a guest of " + peer + " gets a response", () -> lastBlock.get() >= 0 || stream.isDone());
        if (lastBlock.get() < 0) {
            stream.join();
            throw new IllegalStateException("the guest's stream has ended without a block");
        }
    }

    /** Records what the peer still gives this client, once the peer has a block that the client must not see. */
    void recordLockout(String reason, long firstForbiddenBlock) {
        Await.until(
                peer + " ends the stream of a client that is " + reason,
                () -> lastBlock.get() >= firstForbiddenBlock || stream.isDone());
        Await.until(peer + " has block " + firstForbiddenBlock, () -> peer.height() > firstForbiddenBlock);
        Call read = Call.of(BankContract.BANK, "read", Book.PUBLIC.name(), BankContract.key(0));
        Call query = Call.of(StateQuery.SYSTEM_CHAINCODE, "GetState", BankContract.BANK, BankContract.key(0));
        Map<String, Callable<?>> calls = Map.of(
                "ProcessProposal", () -> client.propose(read).join(),
                "Evaluate", () -> client.evaluate(query),
                "Endorse", () -> client.endorse(read));
        List<String> served = new ArrayList<>(calls.keySet());
        served.removeIf(name -> fails(calls.get(name)));
        peer.journal()
                .add(new InvalidCertificatesAreRefused.Lockout(
                        peer.id(), reason, firstForbiddenBlock, lastBlock.get(), served));
    }

    private static boolean fails(Callable<?> call) {
        try {
            call.call();
            return false;
        } catch (Exception refused) {
            return true;
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
