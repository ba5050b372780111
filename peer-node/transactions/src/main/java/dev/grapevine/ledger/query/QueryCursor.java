package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.query.Matches.Match;
import dev.grapevine.ledger.query.QueryExecution.Access;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.KeyedEntry;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The results of a query. They are searched only as they are taken. A Go peer fetches them from CouchDB in batches, which shows in two ways that
 * this cursor reproduces: {@code skip} applies to every batch, and the bookmark stands at the end of the last batch.
 *
 * <p>One thread at a time. Close it. Every method that searches can throw a {@link QueryException}. If the documents
 * ask for a read to be repeated later, the cursor keeps its position.
 */
public final class QueryCursor implements AutoCloseable {
    private final Query query;
    private final Documents documents;
    private final Planner planner;
    private final IndexDefinition index;
    private final Access access;
    /** Null if the query is not executed. */
    private final @Nullable Matches matches;

    private final int batchSize;
    private final int pageSize;

    /** A page that continues at a bookmark leaves out its first match, whether or not that is still the bookmark's row. */
    private boolean dropsFirstMatch;

    private boolean dropsOnlyBookmarkedRow;

    private long toSkip;
    /** The number of results at which the current batch ends. */
    private long endOfBatch;

    private long results;
    private @Nullable Match upcoming;
    private @Nullable Match current;
    /** The key of the last match that was taken or skipped. Its document may be large, and is read again for the bookmark. */
    private @Nullable ByteString last;

    private boolean closed;

    /**
     * Plans a query.
     *
     * @param batchSize Fabric's {@code internalQueryLimit}
     * @param pageSize the most results; no limit unless it is positive
     * @throws QueryException if no index has the query's order, or the bookmark is invalid
     */
    public QueryCursor(Query query, Documents documents, int batchSize, int pageSize) {
        this.query = query;
        this.documents = documents;
        this.batchSize = batchSize;
        this.pageSize = pageSize > 0 ? pageSize : Integer.MAX_VALUE;
        this.planner = new Planner(query);
        this.index = planner.choose(documents.indexes());
        this.dropsFirstMatch = !query.bookmark.isEmpty();
        beginBatch();
        Span span = planner.span(index);
        if (span == null) {
            access = Access.NONE;
            matches = null;
            return;
        }
        if (query.partitioned) {
            throw QueryException.badRequest("bad_request", "partition specified on non-partitioned db");
        }
        Optional<KeyCursor> ordered = documents.walk(index, span);
        matches = ordered.map(walk -> Matches.among(walk, documents, query.selector, index))
                .orElseGet(() -> new SortedScan(documents, index, span, query.selector));
        access = ordered.isEmpty() ? Access.SORTED_SCAN : accessOf(index, span);
    }

    /**
     * Has the page keep its first match if the bookmark's row has gone since the page before. CouchDB loses that match, so only a reader whose
     * results are not endorsed may ask for this. Call it before the first search.
     */
    public QueryCursor withoutLoss() {
        dropsOnlyBookmarkedRow = true;
        return this;
    }

    private static Access accessOf(IndexDefinition index, Span span) {
        if (!index.isPrimary()) {
            return Access.INDEX;
        }
        return span.from().isEmpty() && span.to().isEmpty() ? Access.FULL_SCAN : Access.KEY_RANGE;
    }

    private void beginBatch() {
        toSkip = query.skip;
        endOfBatch = Math.min(endOfBatch + batchSize, pageSize);
    }

    /**
     * Searches for the next result until {@code timeIsUp}, which is asked after every document that is no result. The cursor holds no
     * document when it pauses.
     *
     * @return whether {@link #next} can now answer without a search
     */
    public boolean search(BooleanSupplier timeIsUp) {
        release();
        while (upcoming == null && matches != null && !matches.isExhausted() && results < pageSize) {
            if (results == endOfBatch) {
                beginBatch();
            }
            Match match = matches.step();
            if (match != null) {
                accept(match);
            }
            if (upcoming == null && timeIsUp.getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    private void accept(Match match) {
        if (dropsFirstMatch) {
            dropsFirstMatch = false;
            if (!dropsOnlyBookmarkedRow
                    || Bookmark.decode(query.bookmark).id().equals(match.key().toStringUtf8())) {
                return;
            }
        }
        last = match.key();
        if (toSkip > 0) {
            toSkip--;
        } else {
            upcoming = match;
        }
    }

    /** Goes to the next result; returns false if there is none. */
    public boolean next() {
        search(() -> false);
        current = upcoming;
        upcoming = null;
        if (current == null) {
            return false;
        }
        documents.requireNotPurged(new KeyedEntry(current.key(), current.entry()));
        results++;
        return true;
    }

    public ByteString key() {
        return Objects.requireNonNull(current).key();
    }

    public Height version() {
        return Objects.requireNonNull(current).entry().version();
    }

    /** The value in normal form, or its projection. */
    public ByteString value() {
        Document document = Objects.requireNonNull(current).document();
        return query.projection == null
                ? document.result()
                : query.projection.of(document, current.entry().value().size());
    }

    /** Drops the document of the current result, whose key, version and value cannot be read afterwards. */
    public void release() {
        current = null;
    }

    /**
     * Passes over the rest of the current batch until {@code timeIsUp}. There is a rest only if the caller stops before the page is full.
     *
     * @return whether {@link #bookmark} can now answer without a search
     */
    public boolean finishBatch(BooleanSupplier timeIsUp) {
        while (results < endOfBatch) {
            if (!search(timeIsUp)) {
                return false;
            }
            if (!next()) {
                break;
            }
            release();
            if (results < endOfBatch && timeIsUp.getAsBoolean()) {
                return false;
            }
        }
        return true;
    }

    /** Where the next page begins. No result can be taken afterwards. */
    public String bookmark() {
        finishBatch(() -> false);
        return position();
    }

    /** The bookmark of the result that was just taken, whether or not its batch has ended. */
    public String position() {
        if (matches == null) {
            return "";
        }
        if (last == null) {
            return query.bookmark.isEmpty() ? Bookmark.NONE : query.bookmark;
        }
        String id = last.toStringUtf8();
        if (index.isPrimary()) {
            return new Bookmark(new Json.Text(id), id).encode();
        }
        Document document =
                new Document(last, Objects.requireNonNull(documents.get(last)).value(), documents.library());
        return new Bookmark(Objects.requireNonNull(index.values(document)), id).encode();
    }

    /** The memory that the search holds apart from the results. */
    public long heldBytes() {
        return query.heldBytes + (matches == null ? 0 : matches.heldBytes());
    }

    /** How the query has been executed so far. */
    public QueryExecution execution() {
        return new QueryExecution(
                index.toString(),
                access,
                matches == null ? 0 : matches.documentsRead(),
                results,
                matches == null ? Optional.empty() : planner.betterIndex(index),
                !query.wantedIndex.isEmpty() && !planner.isWanted(index));
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            upcoming = null;
            release();
            if (matches != null) {
                matches.close();
            }
            documents.executed(execution());
        }
    }
}
