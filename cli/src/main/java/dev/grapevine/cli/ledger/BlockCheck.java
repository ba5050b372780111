package dev.grapevine.cli.ledger;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.client.BlockRange;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.verify.TrustedBlock;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.LastConfigIndex;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.jspecify.annotations.Nullable;

/** Checks the consecutive blocks that {@code ledger show} reads: their hashes and, from a trusted block on, the orderers' signatures. */
final class BlockCheck {
    private final @Nullable TrustedBlock trusted;
    private final LongFunction<Block> peer;
    private @Nullable BlockHeader last;

    /** Has the configuration in force after the last block. It is null without a trusted block, and before the first block. */
    private @Nullable BlockVerifier verifier;

    /** @param peer reads a block between the trusted block and the first block */
    BlockCheck(@Nullable TrustedBlock trusted, LongFunction<Block> peer) {
        this.trusted = trusted;
        this.peer = peer;
    }

    /** Fails unless a block links to the last one. This confirms the last block's header, whatever the new block's data is. */
    void requireLink(Block block) {
        if (last != null) {
            require(BlockVerifier.checkLink(last, block.getHeader()));
        }
    }

    /** Checks everything but the link to the last block. */
    void add(Block block) {
        if (trusted == null) {
            require(BlockVerifier.checkData(block));
        } else if (verifier == null) {
            verifier = verifyFirst(trusted, block);
        } else {
            verifier = verify(verifier, block);
        }
        last = block.getHeader();
    }

    /** Says what was checked, and what was not. */
    String scope() {
        return trusted != null
                ? "The hashes and the orderers' signatures were checked, starting from the trusted block "
                        + trusted.number() + "."
                : "Only hashes were checked, which a peer can recompute. No signature was checked; --trusted-block does that.";
    }

    private BlockVerifier verifyFirst(TrustedBlock start, Block first) {
        long number = first.getHeader().getNumber();
        if (number < start.number()) {
            throw new CommandFailure("block " + number + " precedes the trusted block " + start.number()
                    + "; trust an earlier configuration block, such as the genesis block");
        }
        if (number == start.number()) {
            if (!BlockHash.ofHeader(first.getHeader()).equals(BlockHash.ofHeader(start.header()))) {
                throw new CommandFailure("the peer's block " + number + " is not the trusted block, so one of them is"
                        + " changed or belongs to another network");
            }
            require(BlockVerifier.checkData(first));
            return start.verifier();
        }
        Deque<Block> path = new ArrayDeque<>(List.of(first));
        for (long earlier = configBefore(start, first);
                earlier > start.number();
                earlier = configBefore(start, path.getFirst())) {
            path.addFirst(read(earlier));
        }
        if (path.getFirst().getHeader().getNumber() == start.number() + 1) {
            require(BlockVerifier.checkLink(start.header(), path.getFirst().getHeader()));
        }
        BlockVerifier current = start.verifier();
        for (Block block : path) {
            current = verify(current, block);
        }
        return current;
    }

    /** Returns the number of the configuration block under which a block claims to be signed. It is always below the block's number. */
    private long configBefore(TrustedBlock start, Block block) {
        long before = block.getHeader().getNumber() - 1;
        if (!TransactionHeader.isConfiguration(block)) {
            return Math.min(before, lastConfig(block));
        }
        // A configuration block names itself. Its sequence spares a pruned peer the request for the block before it.
        boolean isNext = ChannelConfig.ofBlock(block, start.config().provider())
                .accepted()
                .filter(config -> config.sequence() == start.config().sequence() + 1)
                .isPresent();
        return isNext || before == start.number() ? start.number() : Math.min(before, lastConfig(read(before)));
    }

    private Block read(long number) {
        try {
            return BlockRange.numbered(number, peer.apply(number));
        } catch (CommandFailure refusal) {
            throw new CommandFailure(
                    "the peer does not serve block " + number + ", which leads to the configuration in force ("
                            + refusal.getMessage() + "); ask another peer, or trust a later configuration block");
        }
    }

    /** Verifies a block under the configuration before it, and returns the verifier of the next block. */
    private static BlockVerifier verify(BlockVerifier current, Block block) {
        require(current.check(block));
        long number = block.getHeader().getNumber();
        if (TransactionHeader.isConfiguration(block)) {
            Verdict<BlockVerifier> next = current.after(block);
            return next.accepted()
                    .orElseThrow(
                            () -> new CommandFailure(TrustedBlock.cannotFollow(current, number, next.rejection())));
        }
        if (lastConfig(block) != current.configBlock()) {
            throw new CommandFailure("block " + number + " names block " + Long.toUnsignedString(lastConfig(block))
                    + " as its configuration, but the one in block " + current.configBlock() + " is in force");
        }
        return current;
    }

    private static long lastConfig(Block block) {
        try {
            return LastConfigIndex.of(block);
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("block " + block.getHeader().getNumber() + " has malformed metadata", e);
        }
    }

    private static void require(Optional<Rejection> fault) {
        fault.ifPresent(why -> {
            throw new CommandFailure(why.detail() + "; the peer's copy may be damaged or changed, so ask another peer");
        });
    }
}
