package dev.grapevine.ledger.simulator;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.query.QueryCursor;
import dev.grapevine.ledger.query.QueryException;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * A JSON query of a transaction. Each public result that is taken becomes a plain read; the query itself is not recorded, so nothing protects it
 * against phantoms. The methods are those of {@link QueryCursor}, and throw {@link EndorsementException}.
 */
public final class RichQuery implements AutoCloseable {
    private final QueryCursor cursor;
    private final BiConsumer<ByteString, Height> reads;
    private final Space space;
    private ByteString value = ByteString.EMPTY;

    RichQuery(
            DocumentState state,
            Space space,
            ByteString text,
            String bookmark,
            int pageSize,
            BiConsumer<ByteString, Height> reads) {
        this.space = space;
        this.cursor = refusing(() -> new QueryCursor(
                Query.parse(text, bookmark, state.library()), state.in(space), state.batchSize(), pageSize));
        this.reads = reads;
    }

    private <T> T refusing(Supplier<T> step) {
        try {
            return step.get();
        } catch (QueryException e) {
            String why = String.valueOf(e.getMessage());
            throw new EndorsementException(
                    why,
                    space.isPublic()
                            ? why
                            : "the query of collection " + space + " is invalid; the chaincode is told why");
        }
    }

    public boolean search(BooleanSupplier timeIsUp) {
        return refusing(() -> cursor.search(timeIsUp));
    }

    public boolean next() {
        boolean found = refusing(cursor::next);
        if (found) {
            value = refusing(cursor::value);
            reads.accept(cursor.key(), cursor.version());
        }
        return found;
    }

    public ByteString key() {
        return cursor.key();
    }

    public ByteString value() {
        return value;
    }

    public void release() {
        value = ByteString.EMPTY;
        cursor.release();
    }

    public boolean finishBatch(BooleanSupplier timeIsUp) {
        return refusing(() -> cursor.finishBatch(timeIsUp));
    }

    public String bookmark() {
        return refusing(cursor::bookmark);
    }

    public long heldBytes() {
        return cursor.heldBytes();
    }

    @Override
    public void close() {
        cursor.close();
    }
}
