package dev.grapevine.chaincode.conversation;

import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.simulator.Simulator;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;

/**
 * The call of one chaincode in a transaction.
 *
 * @param proposal what all of the transaction is for
 * @param chaincode the name of the called chaincode
 * @param input function and arguments
 * @param channel the configuration of the channel in which it is called
 * @param simulator what it reads and writes
 * @param limits for queries and private data
 * @param memory charged for what the chaincode makes the peer hold
 * @param time how long the call may take, by the execution timeout and the client's deadline
 * @param cancelled whether the client no longer waits for the proposal
 */
public record Invocation(
        UnpackedProposal proposal,
        String chaincode,
        ChaincodeInput input,
        ChannelConfig channel,
        Simulator simulator,
        Limits limits,
        MemoryAccount memory,
        Duration time,
        BooleanSupplier cancelled) {
    /**
     * Settings that show in results.
     *
     * @param totalQueryLimit most results of a query
     * @param ownCollection where private data of this peer's organisation goes
     * @param maxSetSize {@code ledger.state.maxRWSetSize}; 0 for no limit
     */
    public record Limits(int totalQueryLimit, OwnCollection ownCollection, int maxSetSize) {
        public Limits(int totalQueryLimit, OwnCollection ownCollection) {
            this(totalQueryLimit, ownCollection, 0);
        }
    }

    String channelName() {
        return channel.channel().name();
    }
}
