package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.LastConfigIndex;
import dev.grapevine.crypto.TransactionScan;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.AnyRelease;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.BoundedParser;
import dev.grapevine.proto.Rejection;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import org.hyperledger.fabric.protos.common.Block;

/**
 * Verifies and stores the replacements of a {@link FileLedger}'s damaged blocks. A replacement passes the checks of a new
 * block, under the configuration of its time. The methods block, and run as calls of the ledger.
 */
record ChainRepair(FileLedger ledger, Block genesis, SignatureProvider provider) {
    /** Returns the block to fetch so that this one can be read, which is an earlier one if its verification needs that. */
    OptionalLong firstNeeded(long number) throws IOException {
        restoreGenesis();
        if (number >= ledger.height() || !isDamaged(number)) {
            return OptionalLong.empty();
        }
        long needed = number;
        while (needed > 0) {
            long earlier = isDamaged(needed - 1) ? needed - 1 : LastConfigIndex.of(block(needed - 1));
            if (earlier >= needed || !isDamaged(earlier)) {
                return OptionalLong.of(needed);
            }
            needed = earlier;
        }
        return OptionalLong.empty();
    }

    /** Replaces a damaged block 0, if block 1 shows that the application has named the right one. */
    void restoreGenesis() throws IOException {
        if (ledger.height() > 1 && isDamaged(0) && follows(block(1), genesis)) {
            ledger.repair(UnvalidatedBlock.of(genesis));
        }
    }

    /** Stores a peer's copy of a block, or returns why it is refused. */
    Optional<Rejection> offer(long number, ByteString bytes) throws IOException {
        Block copy;
        try {
            copy = BoundedParser.parse(bytes, Block.getDefaultInstance());
        } catch (InvalidProtocolBufferException e) {
            return Optional.of(new Rejection("malformed-block", "the copy of block " + number + " does not parse"));
        }
        Block previous = block(number - 1);
        boolean hasSuccessor = number + 1 < ledger.height() && !isDamaged(number + 1);
        if (!CheckedChain.isIntact(copy, number)
                || !follows(copy, previous)
                || (hasSuccessor && !follows(block(number + 1), copy))) {
            return Optional.of(
                    new Rejection("wrong-header", "the copy of block " + number + " does not fit the chain"));
        }
        Block configBlock = block(LastConfigIndex.of(previous));
        ChannelConfig config = AnyRelease.read(
                        FabricRules.NEWEST, rules -> ChannelConfig.ofBlock(configBlock, provider, rules))
                .value();
        Optional<Rejection> fault = TransactionScan.checkStored(copy.getData().getDataList())
                .or(() -> BlockVerifier.checkSignatures(config, copy));
        if (fault.isEmpty()) {
            ledger.repair(UnvalidatedBlock.of(copy));
        }
        return fault;
    }

    private static boolean follows(Block block, Block previous) {
        return block.getHeader().getPreviousHash().equals(BlockHash.ofHeader(previous.getHeader()));
    }

    private Block block(long number) throws IOException {
        return BoundedParser.parseTrusted(ledger.read(number), Block.getDefaultInstance());
    }

    private boolean isDamaged(long number) throws IOException {
        try {
            ledger.read(number);
            return false;
        } catch (DamagedLedgerException e) {
            return true;
        }
    }
}
