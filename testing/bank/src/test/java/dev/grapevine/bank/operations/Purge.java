package dev.grapevine.bank.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.checks.PurgedDataStaysGone;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Peer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.random.RandomGenerator;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;

/** Stores a private value and purges it. Then it looks for that value and for one that was purged earlier, possibly through another peer. */
public final class Purge implements Operation {
    private record Purged(String key, String value, long storeBlock, long purgeBlock) {}

    private final List<Purged> purged = new CopyOnWriteArrayList<>();

    @Override
    public void run(Peer peer, RandomGenerator random) throws GatewayException {
        String key = "secret-" + UUID.randomUUID();
        String value = UUID.randomUUID().toString();
        long storeBlock = peer.client().commit(Call.of(BankContract.BANK, "store", key, value));
        long purgeBlock = peer.client().commit(Call.of(BankContract.BANK, "purge", key));
        Purged fresh = new Purged(key, value, storeBlock, purgeBlock);
        purged.add(fresh);
        lookFor(fresh, peer, purgeBlock + 1);
        lookFor(purged.get(random.nextInt(purged.size())), peer, peer.height());
    }

    private static void lookFor(Purged secret, Peer peer, long minHeight) {
        Call read = Call.of(BankContract.BANK, "read", Book.PRIVATE.name(), secret.key());
        boolean readable = !peer.client().propose(read).join().isEmpty();
        record(secret, peer, "the chaincode", minHeight, readable);
        if (secret.storeBlock() >= peer.firstServedBlock()) {
            record(secret, peer, "DeliverWithPrivateData", minHeight, isDelivered(secret, peer));
        }
    }

    private static boolean isDelivered(Purged secret, Peer peer) {
        try (CloseableIterator<BlockAndPrivateData> blocks = peer.client()
                .channel()
                .newBlockAndPrivateDataEventsRequest()
                .startBlock(secret.storeBlock())
                .build()
                .getEvents(Client::withDeadline)) {
            return blocks.next().getPrivateDataMapMap().values().stream()
                    .anyMatch(data ->
                            Bytes.indexOf(data.toByteArray(), secret.value().getBytes(UTF_8)) >= 0);
        }
    }

    private static void record(Purged secret, Peer peer, String through, long minHeight, boolean found) {
        peer.journal()
                .add(new PurgedDataStaysGone.Lookup(
                        peer.id(), secret.key(), through, secret.purgeBlock(), minHeight, found));
    }
}
