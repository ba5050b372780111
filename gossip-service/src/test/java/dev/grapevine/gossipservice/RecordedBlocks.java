package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.proto.RecordedNetwork;
import java.util.List;
import java.util.stream.LongStream;
import org.hyperledger.fabric.protos.common.Block;

/** The recorded channel, with a Go peer's validation codes and commit hashes. */
final class RecordedBlocks {
    static final int HEIGHT = 32;

    private RecordedBlocks() {}

    static ByteString bytes(long number) {
        return RecordedNetwork.bytes(RecordedNetwork.path("channel/committed/" + number + ".block"));
    }

    static Block block(long number) {
        return parse(bytes(number));
    }

    static List<UnvalidatedBlock> range(long first, long end) {
        return LongStream.range(first, end)
                .mapToObj(RecordedBlocks::block)
                .map(UnvalidatedBlock::of)
                .toList();
    }

    static Block parse(ByteString bytes) {
        try {
            return Block.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new AssertionError(e);
        }
    }
}
