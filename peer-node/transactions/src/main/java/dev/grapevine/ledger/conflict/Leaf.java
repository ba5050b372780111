package dev.grapevine.ledger.conflict;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.form.KeyAccess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRead;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.QueryReads;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.Version;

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
        ByteString key = read.key();
        Version version = read.version() == null ? null : read.version().toMessage();
        int size = (key.isEmpty() ? 0 : CodedOutputStream.computeBytesSize(KVRead.KEY_FIELD_NUMBER, key))
                + (version == null ? 0 : CodedOutputStream.computeMessageSize(KVRead.VERSION_FIELD_NUMBER, version));
        byte[] bytes = new byte[CodedOutputStream.computeUInt32Size(QueryReads.KV_READS_FIELD_NUMBER, size) + size];
        CodedOutputStream output = CodedOutputStream.newInstance(bytes);
        try {
            output.writeTag(QueryReads.KV_READS_FIELD_NUMBER, WireFormat.WIRETYPE_LENGTH_DELIMITED);
            output.writeUInt32NoTag(size);
            if (!key.isEmpty()) {
                output.writeBytes(KVRead.KEY_FIELD_NUMBER, key);
            }
            if (version != null) {
                output.writeMessage(KVRead.VERSION_FIELD_NUMBER, version);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory cannot fail", e);
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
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
