package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.KeyAccess;
import java.util.Iterator;
import java.util.List;

/** The results of a range query, one after the other. The sequence begins before the first result. */
public interface ReadSequence {
    /** Goes to the next result; false if there is none. */
    boolean next();

    /** The key and version it is at. */
    KeyAccess.Read current();

    /** The results in a list. */
    static ReadSequence of(List<KeyAccess.Read> reads) {
        Iterator<KeyAccess.Read> left = reads.iterator();
        return new ReadSequence() {
            private KeyAccess.Read current = new KeyAccess.Read(ByteString.EMPTY, null);

            @Override
            public boolean next() {
                if (!left.hasNext()) {
                    return false;
                }
                current = left.next();
                return true;
            }

            @Override
            public KeyAccess.Read current() {
                return current;
            }
        };
    }
}
