package dev.grapevine.ledger.query;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A query or an index definition is refused. Where CouchDB refuses it too, the message is the one that a Go peer passes on. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String reason;
    private final boolean ofCouchDb;
    private final @Nullable String remedy;

    private QueryException(String message, String reason, boolean ofCouchDb, @Nullable String remedy) {
        super(message, null, false, false);
        this.reason = reason;
        this.ofCouchDb = ofCouchDb;
        this.remedy = remedy;
    }

    /** A refusal that does not come from CouchDB: the text is no JSON, or it exceeds a limit of this peer. */
    public QueryException(String message) {
        this(message, message, false, null);
    }

    /** CouchDB's response with status 400. */
    static QueryException badRequest(String error, String reason) {
        return ofCouchDb(error, 400, reason);
    }

    /** CouchDB's response with status 500. */
    static QueryException serverError(String reason) {
        return ofCouchDb("unknown_error", 500, reason);
    }

    private static QueryException ofCouchDb(String error, int status, String reason) {
        return new QueryException(
                "error handling CouchDB request. Error:" + error + ",  Status Code:" + status + ",  Reason:" + reason,
                reason,
                true,
                null);
    }

    /** The same refusal, with the definition of an index that would prevent it. */
    QueryException withRemedy(Optional<String> index) {
        return new QueryException(String.valueOf(getMessage()), reason, ofCouchDb, index.orElse(null));
    }

    /** The definition of an index with which the query would succeed. */
    public Optional<String> remedy() {
        return Optional.ofNullable(remedy);
    }

    /** The cause alone, for a person. */
    public String reason() {
        return reason;
    }

    boolean isOfCouchDb() {
        return ofCouchDb;
    }
}
