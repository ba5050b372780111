package dev.grapevine.laboratory.bench;

import com.google.common.base.Supplier;
import com.google.common.base.Suppliers;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.laboratory.bench.rig.Await;
import dev.grapevine.laboratory.bench.rig.ChainGenerator;
import dev.grapevine.laboratory.bench.rig.ChainLoad;
import dev.grapevine.laboratory.bench.rig.Peer;
import dev.grapevine.laboratory.bench.rig.ValidChains;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipGrpc;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.PrivateDataMessage;
import org.hyperledger.fabric.protos.gossip.PrivatePayload;

/** Pushes a block's private write sets to the measured peer by gossip, as the second organisation's endorser would, before the block is sent. */
final class PrivatePushes implements StreamingOrderer.Sending, AutoCloseable {
    /** The bytes that may wait for their blocks. A Grapevine peer's transient store accepts twice as many from one sender. */
    static final long MOST_WAITING_BYTES = 32 << 20;

    /** An entry of the transient store has about this many bytes beside its value. */
    static final int OVERHEAD_BYTES = 1000;

    private static final int IN_FLIGHT = 100;

    private final Peer peer;
    private final long blocksAhead;
    private final Connection connection;
    private final Supplier<StreamObserver<Envelope>> stream;

    /** Each acknowledgement adds its error, which is empty after a success. */
    private final BlockingQueue<String> errors = new LinkedBlockingQueue<>();

    /** After a reconnection, the orderer's old and new stream overlap. */
    private final Lock lock = new ReentrantLock();

    private long nonce;
    private long height;

    PrivatePushes(ValidChains chains, ChainLoad load, Peer peer) throws IOException {
        MemberFiles endorser = chains.network().peer(2, 0);
        SigningIdentity identity = endorser.identity();
        Path certificate = endorser.tls().resolve("server.crt");
        Path key = endorser.tls().resolve("server.key");
        ConnEstablish handshake = ConnEstablish.newBuilder()
                .setPkiId(identity.pkiId().bytes())
                .setIdentity(identity.serialized())
                .setTlsCertHash(TlsCredentials.ofFiles(certificate, key).hash())
                .build();
        this.peer = peer;
        this.blocksAhead = MOST_WAITING_BYTES / blockBytes(load);
        this.connection = Connection.open(
                peer.place().endpoint().toString(),
                identity,
                new TlsFiles(chains.network().peer(1, 0).tlsCa(), certificate, key));
        this.stream = Suppliers.memoize(() -> open(SignedGossipMessage.signed(
                GossipMessage.newBuilder()
                        .setTag(GossipMessage.Tag.EMPTY)
                        .setConn(handshake)
                        .build(),
                identity)));
    }

    static long blockBytes(ChainLoad load) {
        return load.transactions() * ((long) load.valueBytes() + OVERHEAD_BYTES);
    }

    private StreamObserver<Envelope> open(SignedGossipMessage handshake) {
        StreamObserver<Envelope> opened = GossipGrpc.newStub(connection.channel())
                .withExecutor(Runnable::run)
                .gossipStream(new Responses());
        opened.onNext(handshake.envelope());
        return opened;
    }

    @Override
    public void before(ChainGenerator.Made made) throws InterruptedException {
        if (made.privateData().isEmpty()) {
            return;
        }
        lock.lockInterruptibly();
        try {
            // The peer must also know the collection before the first push.
            awaitHeight(Math.max(ChainLoad.FIRST_BLOCK, made.block().getHeader().getNumber() + 1 - blocksAhead));
            int inFlight = 0;
            for (PrivatePayload set : made.privateData()) {
                push(set);
                if (++inFlight == IN_FLIGHT) {
                    awaitAcknowledgement();
                    inFlight--;
                }
            }
            for (; inFlight > 0; inFlight--) {
                awaitAcknowledgement();
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitHeight(long wanted) {
        while (height < wanted) {
            height = Math.max(height, peer.blocks());
            Await.looks(height < wanted ? 2 : 0);
        }
    }

    private void push(PrivatePayload set) {
        GossipMessage message = GossipMessage.newBuilder()
                .setNonce(++nonce)
                .setChannel(ValidChains.FIRST.bytes())
                .setTag(GossipMessage.Tag.CHAN_ONLY)
                .setPrivateData(PrivateDataMessage.newBuilder().setPayload(set))
                .build();
        stream.get().onNext(SignedGossipMessage.unsigned(message).envelope());
    }

    private void awaitAcknowledgement() throws InterruptedException {
        String error = errors.take();
        if (!error.isEmpty()) {
            throw new CommandFailure("the peer did not store a private write set: " + error);
        }
    }

    private final class Responses implements StreamObserver<Envelope> {
        @Override
        public void onNext(Envelope envelope) {
            try {
                GossipMessage message = SignedGossipMessage.of(envelope).message();
                if (message.hasAck()) {
                    errors.add(message.getAck().getError());
                }
            } catch (MalformedMessageException e) {
                onError(e);
            }
        }

        @Override
        public void onError(Throwable cause) {
            errors.add(Status.fromThrowable(cause).toString());
        }

        @Override
        public void onCompleted() {
            errors.add("it has closed the gossip stream");
        }
    }

    @Override
    public void close() {
        connection.close();
    }
}
