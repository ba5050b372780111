package dev.grapevine.cli.verify;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.jspecify.annotations.Nullable;

/**
 * Verifies blocks in the order of their numbers, which may have gaps and duplicates. It checks the link between consecutive blocks, and puts each
 * verified configuration in force for the blocks after it.
 */
final class BlockSequence {
    private final TrustedBlock trusted;
    private final Consumer<String> remarks;

    /** The header of the last accepted block. */
    private @Nullable BlockHeader last;

    /** The verifier of the last accepted block, which is also right for a duplicate of it. */
    private BlockVerifier ofLast;

    private BlockVerifier current;

    /** Whether a block after the current configuration is missing, so that a configuration may be missing too. */
    private boolean hasGap;

    BlockSequence(TrustedBlock trusted, BlockVerifier first, Consumer<String> remarks) {
        this.trusted = trusted;
        this.remarks = remarks;
        this.current = first;
        this.ofLast = first;
    }

    /**
     * Verifies the next block.
     *
     * @param number the number that the block must have
     * @param line gets the checks that an accepted block has passed
     */
    Optional<Rejection> add(long number, ByteString bytes, ObjectNode line) {
        BlockVerifier verifier = last != null && last.getNumber() == number ? ofLast : current;
        if (number == trusted.number() && BlockHash.headerIn(bytes).equals(Optional.of(trusted.header()))) {
            return addTrusted(bytes, line);
        }
        return switch (verifier.verify(number, bytes)) {
            case BlockVerdict.Verified(VerifiedBlock block) -> {
                Optional<Rejection> why = conflict(block.block().getHeader()).or(() -> configure(block));
                if (why.isEmpty()) {
                    ofLast = verifier;
                    accept(block.block().getHeader(), line).put("signed_under", verifier.configBlock());
                }
                yield why;
            }
            case BlockVerdict.Premature _ ->
                Optional.of(new Rejection(
                        "premature",
                        "not signed under the configuration in block " + verifier.configBlock()
                                + "; add the later configuration blocks that precede it"));
            case BlockVerdict other -> Optional.of(other.result().rejection());
        };
    }

    /** A configuration does not verify its own block, and nobody signs a genesis block. */
    private Optional<Rejection> addTrusted(ByteString bytes, ObjectNode line) {
        Block block;
        try {
            block = Block.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("not a serialised common.Block", e);
        }
        Optional<Rejection> why = BlockVerifier.checkData(block).or(() -> conflict(block.getHeader()));
        if (why.isEmpty() && !trusted.config().channel().equals(current.config().channel())) {
            return Optional.of(new Rejection(
                    "wrong-channel",
                    "the block belongs to channel " + trusted.config().channel()));
        }
        if (why.isEmpty()) {
            accept(block.getHeader(), line).putNull("signed_under");
            if (trusted.number() != 0) {
                remarks.accept(
                        "Block " + trusted.number() + " is the given configuration block, so its signatures were not"
                                + " checked. To check them, give the previous configuration block.");
            }
        }
        return why;
    }

    /** Returns the nearest header that is known to precede a block or to have its number. */
    private @Nullable BlockHeader before(BlockHeader header) {
        boolean isNearer = last == null || last.getNumber() < trusted.number();
        return isNearer && trusted.number() < header.getNumber() ? trusted.header() : last;
    }

    private Optional<Rejection> conflict(BlockHeader header) {
        BlockHeader known = before(header);
        if (isRival(trusted.header(), header) || (known != null && isRival(known, header))) {
            return Optional.of(new Rejection(
                    "conflicting-block", "another block " + header.getNumber() + " has a different hash"));
        }
        return known != null && link(header) == Link.CHECKED
                ? BlockVerifier.checkLink(known, header)
                : Optional.empty();
    }

    private static boolean isRival(BlockHeader one, BlockHeader other) {
        return one.getNumber() == other.getNumber() && !BlockHash.ofHeader(one).equals(BlockHash.ofHeader(other));
    }

    private Optional<Rejection> configure(VerifiedBlock block) {
        if (!block.isConfig() || block.number() <= current.configBlock()) {
            return Optional.empty();
        }
        Verdict<BlockVerifier> next = current.after(block.block());
        if (next.isAccepted()) {
            current = next.value();
            return Optional.empty();
        }
        String cause = TrustedBlock.cannotFollow(current, block.number(), next.rejection());
        if (!hasGap && link(block.block().getHeader()) != Link.GAP) {
            return Optional.of(new Rejection(next.rejection().reason(), cause));
        }
        remarks.accept("A gap may hide a configuration, so the earlier one stays in force: " + cause);
        return Optional.empty();
    }

    private enum Link {
        NONE,
        DUPLICATE,
        CHECKED,
        GAP
    }

    private Link link(BlockHeader header) {
        BlockHeader known = before(header);
        if (known == null) {
            return Link.NONE;
        }
        long distance = header.getNumber() - known.getNumber();
        return distance == 0 ? Link.DUPLICATE : distance == 1 ? Link.CHECKED : Link.GAP;
    }

    private ObjectNode accept(BlockHeader header, ObjectNode line) {
        Link link = link(header);
        if (link == Link.GAP) {
            remarks.accept("Gap: no verified block links block "
                    + Objects.requireNonNull(before(header)).getNumber() + " to block " + header.getNumber() + ".");
        }
        hasGap = header.getNumber() > current.configBlock() && (hasGap || link == Link.GAP);
        last = header;
        return line.put("number", header.getNumber())
                .put("block_hash", Hex.of(BlockHash.ofHeader(header)))
                .put("link", link.name().toLowerCase(Locale.ROOT));
    }
}
