package dev.grapevine.node.operations;

/** Answers requests for one path of the operations endpoint. Safe from any thread. */
@FunctionalInterface
public interface Page {
    /**
     * Answers one request.
     *
     * @param method of HTTP, such as {@code GET}
     * @param body at most 64 KiB, empty if there was none
     */
    Reply answer(String method, byte[] body);

    /** The same page, for requests that only read. */
    default Page readOnly() {
        return (method, body) ->
                method.equals("GET") ? answer(method, body) : Reply.json(405, "error", "only GET is allowed here");
    }
}
