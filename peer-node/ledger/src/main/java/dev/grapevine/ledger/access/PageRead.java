package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.Query;
import dev.grapevine.ledger.query.QueryCursor;
import dev.grapevine.ledger.query.QueryException;
import dev.grapevine.ledger.simulator.LedgerMoment;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The read of one page of a rich query. */
final class PageRead<T> implements MomentTask.Work<QueryPage<T>> {
    /** Makes a result. */
    interface Result<T> {
        T of(String key, ByteString value, Height version);
    }

    private final Space space;
    private final String text;
    private final String bookmark;
    private final int pageSize;
    private final Result<T> result;
    private final List<T> results = new ArrayList<>();
    private long bytes;
    private @Nullable QueryCursor cursor;

    PageRead(Space space, String text, int pageSize, String bookmark, Result<T> result) {
        if (pageSize <= 0) {
            throw new IllegalArgumentException("the page size must be positive, and is " + pageSize);
        }
        this.space = space;
        this.text = text;
        this.pageSize = pageSize;
        this.bookmark = bookmark;
        this.result = result;
    }

    @Override
    public @Nullable QueryPage<T> resume(LedgerMoment moment, BooleanSupplier timeIsUp) {
        try {
            QueryCursor open = cursor == null ? open(moment) : cursor;
            cursor = open;
            while (results.size() < pageSize && bytes < ChannelLedger.PAGE_BYTES) {
                if (!open.search(timeIsUp)) {
                    return null;
                }
                if (!open.next()) {
                    return new QueryPage<>(List.copyOf(results), "", open.execution());
                }
                ByteString value = open.value();
                bytes += open.key().size() + value.size();
                results.add(result.of(open.key().toStringUtf8(), value, open.version()));
                open.release();
                if (timeIsUp.getAsBoolean()) {
                    return null;
                }
            }
            return new QueryPage<>(List.copyOf(results), open.position(), open.execution());
        } catch (QueryException e) {
            throw new IllegalArgumentException(
                    e.reason()
                            + e.remedy()
                                    .map(index -> " This index would serve: " + index)
                                    .orElse(""),
                    e);
        }
    }

    private QueryCursor open(LedgerMoment moment) {
        Documents documents = moment.documents()
                .orElseThrow(() -> new ReadRefusedException("rich queries need ledger.state.stateDatabase: CouchDB"))
                .in(space);
        return new QueryCursor(
                        Query.parse(ByteString.copyFromUtf8(text), bookmark, documents.library()),
                        documents,
                        pageSize,
                        pageSize)
                .withoutLoss();
    }

    @Override
    public long heldBytes() {
        return bytes + (cursor == null ? 0 : cursor.heldBytes());
    }

    @Override
    public void close() {
        if (cursor != null) {
            cursor.close();
        }
    }
}
