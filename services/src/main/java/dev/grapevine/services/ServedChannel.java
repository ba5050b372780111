package dev.grapevine.services;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ChannelState;
import dev.grapevine.ledger.chain.SnapshotRequests;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.services.deliver.DeliverChain;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.discovery.ConfigResult;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;

/** One channel's ledger and configuration, for queries. Its {@link DeliverChain} side checks {@code event/Block}. */
public interface ServedChannel extends DeliverChain {
    ChannelId id();

    /** Fabric's words for why blocks and transactions before the {@linkplain #first first block} cannot be had. */
    static String beginning(ServedChannel channel) {
        return "The ledger is bootstrapped from a snapshot. First available block = [" + channel.first() + "]";
    }

    BlockchainInfo info();

    Optional<Block> blockByHash(ByteString headerHash);

    Optional<Block> blockByTransaction(String transactionId);

    Optional<ProcessedTransaction> transaction(String transactionId);

    /** Number of blocks whose transactions have been validated. */
    long validatedHeight();

    /** Why no more will be; empty while all is well. */
    Optional<String> obstacle();

    /**
     * Begins to compute codes, state and indexes anew.
     *
     * @param from number of the first block whose transactions are checked again
     * @throws IllegalStateException if that is impossible, saying why
     */
    void rebuild(long from);

    /**
     * The world state after the last block.
     *
     * @throws IllegalStateException if this peer has none, saying why
     */
    ChannelState state();

    /** The newest configuration block; none if that lies before the {@linkplain #first first one} that is here. */
    Optional<Block> configBlock();

    /** The requests for snapshots of the ledger; refused if this node does not keep what belongs in them. */
    Verdict<SnapshotRequests> snapshots();

    /** The configuration in force. */
    Config config();

    /** The organisations' MSPs and the orderers' endpoints, as service discovery gives them. */
    ConfigResult discoveryConfig();
}
