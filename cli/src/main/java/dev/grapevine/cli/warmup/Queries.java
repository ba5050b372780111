package dev.grapevine.cli.warmup;

import static dev.grapevine.cli.warmup.ScratchContract.SMALL_VALUE;
import static dev.grapevine.cli.warmup.ScratchNetwork.PATIENCE_SECONDS;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.crypto.sign.SigningIdentity;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.hyperledger.fabric.protos.gateway.ChaincodeEventsRequest;
import org.hyperledger.fabric.protos.gateway.EndorseRequest;
import org.hyperledger.fabric.protos.gateway.EvaluateRequest;
import org.hyperledger.fabric.protos.gateway.GatewayGrpc;
import org.hyperledger.fabric.protos.gateway.SignedChaincodeEventsRequest;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;

/** The calls of a warm-up that change no ledger. They cost far less than transactions, and are most of what a peer's clients send. */
final class Queries {
    private static final int AT_ONCE = 8;
    private static final int OK = 200;

    private static final List<GatewayClient.Call> READS = List.of(
            ScratchContract.read(false),
            ScratchContract.range(false),
            ScratchContract.read(true),
            ScratchContract.read(false),
            ScratchContract.range(true),
            ScratchContract.range(false),
            ScratchContract.history());
    private static final GatewayClient.Call WRITE = ScratchContract.write(SMALL_VALUE, false);

    private final GatewayClient client;

    Queries(GatewayClient client) {
        this.client = client;
    }

    /** Calls the chaincode through the gateway and the endorser, and returns the number of proposals. Concurrent calls need fewer thread switches. */
    int call(int round) throws ExecutionException, InterruptedException, TimeoutException {
        List<Future<?>> ofGateway = new ArrayList<>();
        List<Future<ProposalResponse>> ofEndorser = new ArrayList<>();
        for (int i = 0; i < AT_ONCE; i++) {
            GatewayClient.Call read = READS.get((round + i) % READS.size());
            ofGateway.add(i % 3 == 0 ? endorse(client.propose(WRITE)) : evaluate(client.propose(read)));
            ofEndorser.add(EndorserGrpc.newFutureStub(client.connection().channel())
                    .withExecutor(Runnable::run)
                    .processProposal(client.propose(i % 3 == 1 ? WRITE : read).signed()));
        }
        for (Future<?> response : ofGateway) {
            response.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        }
        for (Future<ProposalResponse> response : ofEndorser) {
            var result = response.get(PATIENCE_SECONDS, TimeUnit.SECONDS).getResponse();
            if (result.getStatus() != OK) {
                throw new IllegalStateException("a proposal was refused: " + result.getMessage());
            }
        }
        return ofGateway.size() + ofEndorser.size();
    }

    private Future<?> evaluate(GatewayClient.Proposed proposed) {
        return gateway()
                .evaluate(EvaluateRequest.newBuilder()
                        .setTransactionId(proposed.id())
                        .setChannelId(client.channel())
                        .setProposedTransaction(proposed.signed())
                        .build());
    }

    /** With the organisation named, the gateway calls no other peer. */
    private Future<?> endorse(GatewayClient.Proposed proposed) {
        return gateway()
                .endorse(EndorseRequest.newBuilder()
                        .setTransactionId(proposed.id())
                        .setChannelId(client.channel())
                        .setProposedTransaction(proposed.signed())
                        .addEndorsingOrganizations(client.connection().mspId())
                        .build());
    }

    private GatewayGrpc.GatewayFutureStub gateway() {
        return GatewayGrpc.newFutureStub(client.connection().channel()).withExecutor(Runnable::run);
    }

    /** Asks for the chaincode's events until the connection is closed. */
    void listenForEvents() {
        SigningIdentity identity = client.connection().identity();
        ByteString request = ChaincodeEventsRequest.newBuilder()
                .setChannelId(client.channel())
                .setChaincodeId(ScratchContract.NAME)
                .setIdentity(identity.serialized())
                .build()
                .toByteString();
        GatewayGrpc.newStub(client.connection().channel())
                .withExecutor(Runnable::run)
                .chaincodeEvents(
                        SignedChaincodeEventsRequest.newBuilder()
                                .setRequest(request)
                                .setSignature(identity.sign(request))
                                .build(),
                        new Listener<>(events -> {}));
    }

    /** Looks up a committed transaction and its block, and the channel's peers. */
    void lookUp(long block, String transaction) {
        PeerClient peer = new PeerClient(client.connection());
        peer.blockOfTransaction(client.channel(), transaction);
        if (peer.validTransaction(client.channel(), transaction).isEmpty()) {
            throw new IllegalStateException("transaction " + transaction + " is not served");
        }
        client.status(transaction);
        BlockClient.ofPeer(client.connection()).block(client.channel(), block);
        new DiscoveryClient(client.connection()).peers(client.channel());
    }
}
