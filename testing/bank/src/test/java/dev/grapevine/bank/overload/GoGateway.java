package dev.grapevine.bank.overload;

import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Client;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** Forwards proposals as Fabric's gateway does: after any gRPC error, it closes its connection with all calls on it, and makes a new one. */
final class GoGateway implements AutoCloseable {
    /** Fabric's sample {@code peer.gateway.endorsementTimeout}. */
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    /** A peer chooses the form of its refusals by it. */
    private static final String USER_AGENT = "grpc-go/1.73.0";

    private final Client client;
    private final Set<String> cuts = ConcurrentHashMap.newKeySet();
    private ManagedChannel channel;
    private boolean isClosed;

    GoGateway(Supplier<Client> connect) {
        this.client = connect.get();
        this.channel = client.connectAs(USER_AGENT);
    }

    /** Returns the errors of the peer after which the gateway has closed its connection. */
    Set<String> cuts() {
        return Set.copyOf(cuts);
    }

    CompletableFuture<?> forward(int bytes) {
        ManagedChannel used = current();
        SignedProposal proposal =
                client.sign(Load.read(BankContract.key(0), bytes)).signed();
        return Client.send(
                        used.newCall(
                                EndorserGrpc.getProcessProposalMethod(),
                                CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT)),
                        proposal)
                .thenApply(Client::result)
                .whenCompleteAsync((result, failure) -> {
                    if (failure instanceof CompletionException
                            && failure.getCause() instanceof StatusRuntimeException error) {
                        reconnect(used, error.getStatus());
                    }
                });
    }

    private synchronized ManagedChannel current() {
        return channel;
    }

    private synchronized void reconnect(ManagedChannel failed, Status error) {
        if (!isClosed && failed.equals(channel)) {
            if (error.getCode() != Status.Code.DEADLINE_EXCEEDED) {
                cuts.add("a Go gateway: " + error);
            }
            channel = client.connectAs(USER_AGENT);
            failed.shutdownNow();
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        channel.shutdownNow();
        client.close();
    }
}
