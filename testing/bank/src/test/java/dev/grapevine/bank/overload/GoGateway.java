package dev.grapevine.bank.overload;

import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Client;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Forwards proposals as Fabric's gateway does: after any gRPC error, it closes its connection with all calls on it, and makes a new one. */
final class GoGateway implements AutoCloseable {
    /** Fabric's sample {@code peer.gateway.endorsementTimeout}. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final Supplier<Client> connect;
    private final Set<String> cuts = ConcurrentHashMap.newKeySet();
    private Client client;
    private boolean isClosed;

    GoGateway(Supplier<Client> connect) {
        this.connect = connect;
        this.client = connect.get();
    }

    /** Returns the errors of the peer after which the gateway has closed its connection. */
    Set<String> cuts() {
        return Set.copyOf(cuts);
    }

    CompletableFuture<?> forward(int bytes) {
        Client used = current();
        return used.propose(used.sign(Load.read(BankContract.key(0), bytes)).signed(), TIMEOUT)
                .whenCompleteAsync((result, failure) -> {
                    if (failure instanceof CompletionException
                            && failure.getCause() instanceof StatusRuntimeException error) {
                        reconnect(used, error.getStatus());
                    }
                });
    }

    private synchronized Client current() {
        return client;
    }

    private synchronized void reconnect(Client failed, Status error) {
        if (!isClosed && failed.equals(client)) {
            if (error.getCode() != Status.Code.DEADLINE_EXCEEDED) {
                cuts.add("a Go gateway: " + error);
            }
            client = connect.get();
            failed.close();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        client.close();
    }
}
