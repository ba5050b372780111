package dev.grapevine.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;

/** The blocks that the simulated ordering service has ordered in one channel. */
final class OrderedChain {
    private final List<ByteString> blocks = new ArrayList<>();
    private final List<ByteString> headers = new ArrayList<>();
    private final List<ByteString> hashes = new ArrayList<>();

    void add(ByteString block) {
        try {
            Block parsed = Block.parseFrom(block);
            hashes.add(BlockHash.ofHeader(parsed.getHeader()));
            headers.add(parsed.toBuilder().clearData().build().toByteString());
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not a block", e);
        }
        blocks.add(block);
    }

    long height() {
        return blocks.size();
    }

    ByteString get(long number, boolean withoutData) {
        return (withoutData ? headers : blocks).get((int) number);
    }

    /** The header hash of an ordered block; empty if there is none of this number. */
    ByteString hash(long number) {
        return number < hashes.size() ? hashes.get((int) number) : ByteString.EMPTY;
    }
}
