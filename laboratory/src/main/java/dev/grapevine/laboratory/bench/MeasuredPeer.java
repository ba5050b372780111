package dev.grapevine.laboratory.bench;

import com.google.common.net.InetAddresses;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.client.TlsFiles;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.cli.demo.PeerStatus;
import dev.grapevine.crypto.network.MemberFiles;
import dev.grapevine.devnet.runner.PeerSpec;
import dev.grapevine.node.server.Ports;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Endpoint;
import io.grpc.CallOptions;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;

/** A peer in a process of its own, whichever program it is: it is configured by Fabric's variables, and asked as Fabric's tools ask. */
public final class MeasuredPeer implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 300;
    private static final long LOOK_NANOS = 25_000_000;

    private final ValidChains chain;
    private final MemberFiles own;
    private final NodeProcess process;
    private final Place place;
    private final Path data;

    /**
     * Where a peer listens.
     *
     * @param number which peer of the first organisation it is
     */
    public record Place(int number, InetAddress address, int port, int chaincodePort, int operationsPort) {
        /** Returns free ports of the loopback interface. */
        public static Place local(int number) throws IOException {
            return new Place(number, InetAddresses.forString("127.0.0.1"), Ports.free(), Ports.free(), Ports.free());
        }

        /** Returns the name that others dial, which the peer's TLS certificate must have. */
        public String host() {
            return address.isLoopbackAddress() ? "localhost" : address.getHostAddress();
        }
    }

    /**
     * Starts it.
     *
     * @param command what it is started with
     * @param data a new folder for its ledger
     */
    MeasuredPeer(ValidChains chain, List<String> command, Path data) throws IOException {
        this(chain, command, data, Place.local(0), Map.of());
    }

    /**
     * Starts one of several peers.
     *
     * @param overrides variables that replace those of a single peer
     */
    public MeasuredPeer(
            ValidChains chain, List<String> command, Path data, Place place, Map<String, String> overrides) {
        this.chain = chain;
        this.own = chain.network().peer(1, place.number());
        this.place = place;
        this.data = data;
        Map<String, String> variables = new HashMap<>(variables(own, place, data));
        variables.putAll(overrides);
        this.process = new NodeProcess("peer" + place.number(), command, variables, data.resolve("log"));
        process.start();
    }

    /** Returns the variables of a single peer. */
    public static Map<String, String> variables(MemberFiles own, Place place, Path data) {
        Endpoint endpoint = new Endpoint(place.host(), place.port());
        String listen = place.address().getHostAddress() + ":";
        return PeerSpec.of(own, endpoint, data)
                .with("peer.id", "measured")
                .with("peer.listenAddress", listen + place.port())
                .with("peer.chaincodeAddress", place.host() + ":" + place.chaincodePort())
                .with("peer.chaincodeListenAddress", listen + place.chaincodePort())
                .with("peer.gossip.bootstrap", endpoint.toString())
                .with("ledger.snapshots.rootDir", data.resolve("snapshots").toString())
                // The weekly check of a new ledger would begin ten minutes into a run.
                .with("ledger.verification.enabled", "false")
                .with("operations.listenAddress", listen + place.operationsPort())
                .with("metrics.provider", "prometheus")
                .variables();
    }

    /** Has it join the channel as soon as it answers. */
    public void join(ChannelId channel) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        while (true) {
            try (Connection connection = connect("Admin")) {
                new PeerClient(connection).join(Input.read(chain.genesis(channel)));
                return;
            } catch (CommandFailure e) {
                if (!process.isAlive() || System.nanoTime() > end) {
                    throw new CommandFailure(
                            "the peer did not join the channel; its log says:\n" + process.lastWords(), e);
                }
                pause(1);
            }
        }
    }

    /** Connects as a user of the peer's organisation. */
    public Connection connect(String user) {
        return Connection.open(address(), chain.user(user), new TlsFiles(own.tlsCa(), null, null));
    }

    String address() {
        return place.host() + ":" + place.port();
    }

    Path data() {
        return data;
    }

    /** Whether its port accepts connections, which is much cheaper to find out than by a call. */
    boolean isListening() {
        try (Socket socket = new Socket(place.address(), place.port())) {
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    /** Fails if the peer has counted an invalid transaction since its start. */
    void requireNoneInvalid() {
        long invalid = PeerStatus.invalidTransactions(place.operationsPort());
        if (invalid > 0) {
            throw new CommandFailure(
                    "the peer found " + invalid + " transactions invalid, so the results are meaningless");
        }
    }

    /** Fails unless the peer has stored a private write set for each transaction of a block in the first channel. */
    void requirePrivateData(long block) {
        SeekInfo.Builder seek = SeekInfo.newBuilder();
        seek.getStartBuilder().getSpecifiedBuilder().setNumber(block);
        seek.getStopBuilder().getSpecifiedBuilder().setNumber(block);
        try (Connection connection = connect("Admin")) {
            BlockAndPrivateData stored = ClientCalls.blockingServerStreamingCall(
                            connection.channel(),
                            DeliverGrpc.getDeliverWithPrivateDataMethod(),
                            CallOptions.DEFAULT.withDeadlineAfter(PATIENCE_SECONDS, TimeUnit.SECONDS),
                            connection.envelope(
                                    HeaderType.DELIVER_SEEK_INFO,
                                    ValidChains.FIRST.name(),
                                    seek.build().toByteString()))
                    .next()
                    .getBlockAndPrivateData();
            if (stored.getPrivateDataMapCount()
                    < Math.max(1, stored.getBlock().getData().getDataCount())) {
                throw new CommandFailure(
                        "the peer lacks private data of the last block, so the results are meaningless");
            }
        }
    }

    /** Fails unless the peer has found all transactions of a block in the first channel valid. */
    void requireValid(long block) {
        try (Connection connection = connect("Admin")) {
            // A peer's system chaincode refuses to return a block above an eighth of the heap.
            ByteString codes = BlockClient.ofPeer(connection)
                    .block(ValidChains.FIRST.name(), block)
                    .getMetadata()
                    .getMetadata(BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE);
            if (!codes.equals(ByteString.copyFrom(new byte[codes.size()]))) {
                throw new CommandFailure(
                        "the peer found the last transactions invalid, so the results are meaningless");
            }
        }
    }

    /** The blocks that the peer has committed in all its channels; 0 if it does not answer. */
    long blocks() {
        if (!process.isAlive()) {
            throw new CommandFailure("the peer has exited; its log says:\n" + process.lastWords());
        }
        return PeerStatus.blocksOfAllChannels(place.operationsPort());
    }

    public NodeProcess process() {
        return process;
    }

    /** Starts to measure the load of the process. */
    ProcessLoad load() {
        return new ProcessLoad(process.handle());
    }

    ProcessSample sample() {
        return new ProcessSample(process.handle());
    }

    /** Stops the peer in good order, and starts it again on its folder. */
    void restart() {
        process.stop();
        process.start();
    }

    /** Lets some multiple of 25 ms pass between two looks at the peer. */
    static void pause(int times) {
        long end = System.nanoTime() + times * LOOK_NANOS;
        // A blocking call may leave a permit behind, which ends the first wait at once.
        while (end - System.nanoTime() > 0 && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(end - System.nanoTime());
        }
    }

    @Override
    public void close() {
        process.stop();
    }
}
