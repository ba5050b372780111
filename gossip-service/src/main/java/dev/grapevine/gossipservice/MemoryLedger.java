package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.PublicApi;
import java.util.ArrayList;
import java.util.List;

/** Keeps all blocks on the heap, for tests and short channels. They are fetched again after a restart. This class is thread-safe. */
@PublicApi
public final class MemoryLedger implements BlockLedger {
    private final List<ByteString> stored = new ArrayList<>();

    @Override
    public synchronized long height() {
        return stored.size();
    }

    @Override
    public synchronized void append(List<UnvalidatedBlock> blocks) {
        for (UnvalidatedBlock block : blocks) {
            if (block.number() != stored.size()) {
                throw new IllegalArgumentException(block + " is out of order: the next block is " + stored.size());
            }
            stored.add(block.bytes());
        }
    }

    @Override
    public synchronized ByteString read(long number) {
        return stored.get(Math.toIntExact(number));
    }
}
