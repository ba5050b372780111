package dev.grapevine.bank.faults;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import dev.grapevine.bank.network.Call;
import dev.grapevine.bank.network.Client;
import dev.grapevine.bank.network.Network;
import dev.grapevine.bank.network.Peer;
import dev.grapevine.bank.operations.StateQuery;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.node.Await;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/**
 * Sends each service more requests at once than its concurrency limit, the peer's thread pools and the shim's pool can take. The peer may refuse
 * any of them, but it has to work again afterwards.
 */
public final class Burst implements Fault {
    private static final MethodDescriptor<SignedProposal, ProposalResponse> PROPOSE =
            EndorserGrpc.getProcessProposalMethod();
    private static final int EXCESS = 20;
    private static final int REQUESTS = Peer.CONCURRENCY_LIMIT + EXCESS;
    private static final Duration TRANSMISSION = Duration.ofMillis(300);

    @Override
    public void inject(Peer peer, RandomGenerator random) throws IOException, InterruptedException {
        String key = BankContract.key(random.nextInt(Book.ACCOUNTS));
        Call system =
                Call.of(StateQuery.SYSTEM_CHAINCODE, "GetPrivateData", BankContract.BANK, BankContract.COLLECTION, key);
        Call chaincode = Call.of(BankContract.BANK, "read", Book.PRIVATE.name(), key);
        Call evaluated = List.of(system, chaincode, chaincode.throughTeller()).get(random.nextInt(3));
        try (Client client = peer.connect()) {
            client.propose(system).join();
            send(
                    peer,
                    client,
                    PROPOSE,
                    Peer.ENDORSER_LIMIT + EXCESS,
                    () -> client.sign(system).signed());
            send(peer, client, PROPOSE, REQUESTS, () -> client.sign(chaincode).signed());
            send(peer, client, GatewayGrpc.getEvaluateMethod(), REQUESTS, () -> evaluation(client.sign(evaluated)));
            // The streams stay open until the connection is closed.
            send(
                    peer,
                    client,
                    DeliverGrpc.getDeliverFilteredMethod(),
                    REQUESTS,
                    () -> subscription(client, peer.height() - 1));
        }
    }

    /** The peer is frozen while the requests are sent. It then finds them all at once, however slow the client is. */
    private static <Q, R> void send(
            Peer peer, Client client, MethodDescriptor<Q, R> method, int count, Supplier<Q> request)
            throws IOException, InterruptedException {
        List<Q> requests = Stream.generate(request).limit(count).toList();
        awaitAll(peer.frozen(() -> {
            List<CompletableFuture<R>> calls = requests.stream()
                    .map(signed -> client.send(method, signed, Client.TIMEOUT))
                    .toList();
            Await.pause(TRANSMISSION);
            return calls;
        }));
    }

    /** Waits until the calls have ended, whatever their outcome. */
    static void awaitAll(List<? extends CompletableFuture<?>> calls) {
        calls.forEach(call -> call.handle((response, failure) -> true).join());
    }

    private static EvaluateRequest evaluation(GatewayClient.Proposed proposal) {
        return EvaluateRequest.newBuilder()
                .setChannelId(Network.CHANNEL.name())
                .setTransactionId(proposal.id())
                .setProposedTransaction(proposal.signed())
                .build();
    }

    private static Envelope subscription(Client client, long firstBlock) {
        SeekInfo seek = SeekInfo.newBuilder()
                .setStart(position(firstBlock))
                .setStop(position(Long.MAX_VALUE))
                .build();
        return client.connection().envelope(HeaderType.DELIVER_SEEK_INFO, Network.CHANNEL.name(), seek.toByteString());
    }

    private static SeekPosition.Builder position(long block) {
        return SeekPosition.newBuilder().setSpecified(SeekSpecified.newBuilder().setNumber(block));
    }
}
