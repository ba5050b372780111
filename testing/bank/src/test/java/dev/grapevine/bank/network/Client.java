package dev.grapevine.bank.network;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.checks.Chain;
import dev.grapevine.bank.checks.CommitsAreKept;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.crypto.sign.SigningIdentity;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import org.hyperledger.fabric.client.Gateway;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.Hash;
import org.hyperledger.fabric.client.Proposal;
import org.hyperledger.fabric.client.Status;
import org.hyperledger.fabric.client.Transaction;
import org.hyperledger.fabric.client.identity.Identity;
import org.hyperledger.fabric.protos.peer.EndorserGrpc;
import org.hyperledger.fabric.protos.peer.ProposalResponse;
import org.hyperledger.fabric.protos.peer.SignedProposal;

/** An application's connection to one peer, on the official gateway client. It records every transaction and commit status in the journal. */
public final class Client implements AutoCloseable {
    /** The deadline of every call. */
    public static final Duration TIMEOUT = Duration.ofSeconds(15);

    private static final int OK = 200;

    private final Peer peer;
    private final Connection connection;
    private final Gateway gateway;

    /** @param certificate the signer's certificate in PEM, as the gateway client presents it */
    Client(Peer peer, Connection connection, SigningIdentity signer, ByteString certificate) {
        this(peer, connection, signer, certificate, Client::withDeadline);
    }

    private Client(
            Peer peer,
            Connection connection,
            SigningIdentity signer,
            ByteString certificate,
            UnaryOperator<CallOptions> options) {
        this.peer = peer;
        this.connection = connection;
        // The library's own signer would take more CPU time than the peer takes for the whole call.
        this.gateway = Gateway.newInstance()
                .identity(new PemIdentity(signer.mspId().name(), certificate))
                .hash(Hash.NONE)
                .signer(message -> signer.sign(ByteString.copyFrom(message)).toByteArray())
                .connection(connection.channel())
                .evaluateOptions(options)
                .endorseOptions(options)
                .submitOptions(options)
                .commitStatusOptions(options)
                .connect();
    }

    /** Returns a client with another identity, which shares this client's connection and need not be closed. */
    public Client as(SigningIdentity signer, ByteString certificate, Duration deadline) {
        return new Client(peer, connection, signer, certificate, options -> options.withDeadlineAfter(deadline));
    }

    private record PemIdentity(String mspId, ByteString certificate) implements Identity {
        @Override
        public String getMspId() {
            return mspId;
        }

        @Override
        public byte[] getCredentials() {
            return certificate.toByteArray();
        }
    }

    public static CallOptions withDeadline(CallOptions options) {
        return options.withDeadlineAfter(TIMEOUT);
    }

    /** The connection, for the services that the gateway client does not call. */
    public Connection connection() {
        return connection;
    }

    /** Opens another connection on the same route, which names the given gRPC library. */
    public ManagedChannel connectAs(String userAgent) {
        return peer.channelTo(connection.channel().authority())
                .userAgent(userAgent)
                .build();
    }

    /** The channel in the gateway client, for its event streams. */
    public org.hyperledger.fabric.client.Network channel() {
        return gateway.getNetwork(Network.CHANNEL.name());
    }

    /** Evaluates a call through the gateway, which may pass it to another peer. */
    public ByteString evaluate(Call call) throws GatewayException {
        return ByteString.copyFrom(proposal(call).build().evaluate());
    }

    /** Endorses a call through the gateway, at the named organisations or else at those that the gateway chooses. */
    public Transaction endorse(Call call, String... mspIds) throws GatewayException {
        Transaction transaction =
                proposal(call).setEndorsingOrganizations(mspIds).build().endorse();
        peer.journal().add(new Chain.Intent(transaction.getTransactionId(), call.chaincode(), call.postings()));
        return transaction;
    }

    private Proposal.Builder proposal(Call call) {
        return channel()
                .getContract(call.chaincode())
                .newProposal(call.words().get(0))
                .addArguments(call.words().stream().skip(1).toArray(String[]::new));
    }

    /** Submits a transaction that any client of the same user has endorsed, without waiting for the commit. */
    public org.hyperledger.fabric.client.Commit submit(Transaction transaction) throws GatewayException {
        return gateway.newTransaction(transaction.getBytes()).submitAsync();
    }

    /** Submits a transaction and returns the number of its block. Throws unless the transaction is valid. */
    public long commit(Transaction transaction) throws GatewayException {
        Status status = submit(transaction).getStatus();
        Chain.Entry entry = new Chain.Entry(status.getTransactionId(), status.getCode());
        peer.journal().add(new CommitsAreKept.Acknowledged(peer.id(), status.getBlockNumber(), entry));
        if (!status.isSuccessful()) {
            throw new IllegalStateException("the transaction is invalid: " + entry);
        }
        return status.getBlockNumber();
    }

    public long commit(Call call) throws GatewayException {
        return commit(endorse(call));
    }

    public GatewayClient.Proposed sign(Call call) {
        return new GatewayClient(connection, Network.CHANNEL.name())
                .propose(GatewayClient.Call.of(call.chaincode(), call.words()));
    }

    /** Has this very peer endorse a call, and completes with the result. Unlike the gateway, the endorser service never asks another peer. */
    public CompletableFuture<ByteString> propose(Call call) {
        return propose(sign(call).signed(), TIMEOUT);
    }

    public CompletableFuture<ByteString> propose(SignedProposal proposal, Duration timeout) {
        return send(EndorserGrpc.getProcessProposalMethod(), proposal, timeout).thenApply(Client::result);
    }

    /** Sends a proposal without a deadline, and cancels it after a while. */
    public void abandon(SignedProposal proposal, Duration patience) {
        Future<ProposalResponse> call =
                EndorserGrpc.newFutureStub(connection.channel()).processProposal(proposal);
        LockSupport.parkNanos(patience.toNanos());
        call.cancel(true);
    }

    public static ByteString result(ProposalResponse response) {
        if (response.getResponse().getStatus() != OK) {
            throw new IllegalStateException(
                    "the proposal has failed: " + response.getResponse().getMessage());
        }
        return response.getResponse().getPayload();
    }

    /** Sends one request to any service, and completes with the first response. */
    public <Q, R> CompletableFuture<R> send(MethodDescriptor<Q, R> method, Q request, Duration timeout) {
        return send(method, request, CallOptions.DEFAULT.withDeadlineAfter(timeout));
    }

    public <Q, R> CompletableFuture<R> send(MethodDescriptor<Q, R> method, Q request, CallOptions options) {
        return send(connection.channel().newCall(method, options), request);
    }

    public static <Q, R> CompletableFuture<R> send(ClientCall<Q, R> call, Q request) {
        CompletableFuture<R> first = new CompletableFuture<>();
        ClientCalls.asyncServerStreamingCall(call, request, new StreamObserver<>() {
            @Override
            public void onNext(R response) {
                first.complete(response);
            }

            @Override
            public void onError(Throwable failure) {
                first.completeExceptionally(failure);
            }

            @Override
            public void onCompleted() {
                first.completeExceptionally(new IllegalStateException("the call has ended without a response"));
            }
        });
        return first;
    }

    @Override
    public void close() {
        gateway.close();
        connection.close();
    }
}
