package dev.grapevine.chaincode.endorse;

import dev.grapevine.chaincode.conversation.ChaincodeStreams;
import dev.grapevine.chaincode.conversation.Deadlines;
import dev.grapevine.chaincode.conversation.Invocation;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.chaincode.proposal.Access;
import dev.grapevine.chaincode.proposal.JoinedChannels;
import java.time.Duration;
import java.util.concurrent.Executor;

/** The world as an endorser touches it. Everything is safe from any thread. */
public record EndorserPorts(
        JoinedChannels channels,
        Access access,
        InvokableChaincodes chaincodes,
        ChaincodeStreams streams,
        IndexDeclarations indexes,
        LifecycleChaincode lifecycle,

        Invocation.Limits limits,
        Duration timeout,
        Deadlines deadlines,
        Lanes lanes,
        EndorserMetrics metrics) {

    /** The source of the executors on which proposals are carried out. */
    @FunctionalInterface
    public interface Lanes {
        /** An executor for one proposal, which runs one task at a time. */
        Executor newLane();
    }
}
