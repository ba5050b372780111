package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.function.LongFunction;

/** A ledger in memory whose appends and reads a test can replace. */
final class FaultyLedger implements BlockLedger {
    interface Append {
        void run(List<UnvalidatedBlock> blocks) throws Exception;
    }

    final MemoryLedger stored = new MemoryLedger();
    volatile Append appending = stored::append;
    volatile LongFunction<ByteString> reading = stored::read;

    @Override
    public long height() {
        return stored.height();
    }

    @Override
    public void append(List<UnvalidatedBlock> blocks) throws Exception {
        appending.run(blocks);
    }

    @Override
    public ByteString read(long number) {
        return reading.apply(number);
    }

    void repair() {
        appending = stored::append;
        reading = stored::read;
    }
}
