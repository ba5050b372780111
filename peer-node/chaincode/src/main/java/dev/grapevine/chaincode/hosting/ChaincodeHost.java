package dev.grapevine.chaincode.hosting;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.endorse.EndorserMetrics;
import dev.grapevine.comm.grpc.NettyThreads;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Meters;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.hyperledger.fabric.protos.gossip.Chaincode;

/**
 * Gives chaincodes the services of the peer that hosts them.
 *
 * @param self signs endorsements
 * @param storage the peer's directory
 * @param tls whether the peer uses TLS, which launched chaincodes must then use too
 * @param limits the settings that show in results
 */
public record ChaincodeHost(
        SigningIdentity self,
        Path storage,
        boolean tls,
        LaunchSettings launch,
        Invocation.Limits limits,
        Timeouts timeouts,
        Threads threads,
        Meters meters,
        EndorserMetrics metrics,
        PrivateDataDistributor privateData,
        Announcer announcer) {

    /** How long a transaction and a launch may take. */
    public record Timeouts(Duration execute, Duration start) {}

    /**
     * The threads of the peer.
     *
     * @param services for tasks that may use the disk and wait for nothing else
     * @param control gives each task a thread of its own, so that it may wait for anything
     */
    public record Threads(Scheduler loop, Executor services, Executor control, NettyThreads network) {}

    /** Secures the private writes of a transaction before its endorsement is returned. */
    @FunctionalInterface
    public interface PrivateDataDistributor {
        /** Stores the sets and sends them to other members of their collections; fails if too few peers have acknowledged them. */
        CompletableFuture<Void> distribute(ChannelId channel, List<PrivateWriteSet> sets);
    }

    /** Tells other peers which chaincodes can be invoked here. */
    @FunctionalInterface
    public interface Announcer {
        void announce(ChannelId channel, List<Chaincode> chaincodes);
    }
}
