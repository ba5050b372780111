package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import java.util.List;

/**
 * Something that reads bytes of others.
 *
 * @param seeds well-formed inputs, from which a fuzzer makes others
 * @param reader returns, whatever it is given: an exception is a finding
 */
record Target(List<ByteString> seeds, Reader reader) {
    /** Reads one input. */
    interface Reader {
        void read(ByteString input) throws Exception;
    }
}
