package dev.grapevine.ledger.query;

/** A query or an index definition is refused. Where CouchDB refuses it too, the message is the one that a Go peer passes on. */
public final class QueryException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String reason;
    private final boolean ofCouchDb;

    private QueryException(String message, String reason, boolean ofCouchDb) {
        super(message, null, false, false);
        this.reason = reason;
        this.ofCouchDb = ofCouchDb;
    }

    /** A refusal that does not come from CouchDB: the text is no JSON, or it exceeds a limit of this peer. */
    public QueryException(String message) {
        this(message, message, false);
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
                true);
    }

    /** The cause alone, for a person. */
    public String reason() {
        return reason;
    }

    boolean isOfCouchDb() {
        return ofCouchDb;
    }
}
