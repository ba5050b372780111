package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.state.Height;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;

/** Consecutive results of a query in the form that is hashed, a serialised kvrwset.QueryReads. The results are read once. */
final class Leaf implements Iterator<ByteString> {
    private final ReadSequence results;
    private long room;
    private boolean followed = true;

    /**
     * @param results at the first result of the leaf; afterwards at the first one behind it
     * @param size most results it takes
     */
    Leaf(ReadSequence results, long size) {
        this.results = results;
        this.room = size;
    }

    /** The hash of its results. */
    ByteString hash() {
        return Sha256.of(() -> this);
    }

    @Override
    public boolean hasNext() {
        return followed && room > 0;
    }

    @Override
    public ByteString next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the leaf ends here");
        }
        ByteString serialised = serialise(results.current());
        room--;
        followed = results.next();
        return serialised;
    }

    /** By hand, because keys need not be text: hashes can get among the public ones. */
    private static ByteString serialise(KeyAccess.Read read) {
        ByteString key =
                read.key().isEmpty() ? ByteString.EMPTY : Fields.serialise(KVRead.KEY_FIELD_NUMBER, read.key());
        Height version = read.version();
        ByteString serialised = version == null
                ? key
                : key.concat(Fields.serialise(
                        KVRead.VERSION_FIELD_NUMBER, version.toMessage().toByteString()));
        return Fields.serialise(QueryReads.KV_READS_FIELD_NUMBER, serialised);
    }

    /** Whether the leaf has taken as many results as it may. */
    boolean isFull() {
        return room == 0;
    }

    /** Whether more results follow the leaf. */
    boolean isFollowed() {
        return followed;
    }
}
