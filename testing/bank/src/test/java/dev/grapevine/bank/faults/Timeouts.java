package dev.grapevine.bank.faults;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.Gate;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Peer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Holds calls between chaincodes until they exceed {@code chaincode.executetimeout}. Some of their clients give up before that. */
public final class Timeouts implements Fault {
    @Override
    public void inject(Peer peer, RandomGenerator random) {
        Client client = peer.client();
        try (Gate gate = new Gate()) {
            Call held = Call.balances(random.nextBoolean() ? Book.PUBLIC : Book.PRIVATE, gate.name())
                    .throughTeller();
            long start = System.nanoTime();
            CompletableFuture<?> patient = client.propose(held);
            gate.awaitArrivalOf(patient);
            // Five calls occupy all threads of the shim, and further calls time out in its queue.
            List<? extends CompletableFuture<?>> impatient = Stream.generate(() ->
                            client.propose(client.sign(held).signed(), Duration.ofMillis(random.nextInt(1, 1000))))
                    .limit(random.nextInt(7))
                    .toList();
            Burst.awaitAll(impatient);
            Burst.awaitAll(List.of(patient));
            if (System.nanoTime() - start < Peer.EXECUTE_TIMEOUT.toNanos()) {
                throw new IllegalStateException("another fault has ended the call before its timeout");
            }
        }
    }
}
