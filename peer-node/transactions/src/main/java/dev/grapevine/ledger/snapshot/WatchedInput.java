package dev.grapevine.ledger.snapshot;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.function.LongConsumer;

/** Reports the size of each read into an array. */
final class WatchedInput extends FilterInputStream {
    private final LongConsumer reads;

    WatchedInput(InputStream input, LongConsumer reads) {
        super(input);
        this.reads = reads;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        int count = in.read(bytes, offset, length);
        if (count > 0) {
            reads.accept(count);
        }
        return count;
    }
}
