package dev.grapevine.node.operations;

import dev.grapevine.proto.api.PublicApi;

/** Handles the requests for one path of the operations endpoint. An implementation must be thread-safe. */
@FunctionalInterface
@PublicApi
public interface Page {
    /**
     * Handles one request.
     *
     * @param method the HTTP method, such as {@code GET}
     * @param body the request's body, which has at most 64 KiB and may be empty
     */
    Reply answer(String method, byte[] body);

    /** Returns a page that accepts only the requests that read. */
    default Page readOnly() {
        return (method, body) ->
                method.equals("GET") ? answer(method, body) : Reply.json(405, "error", "only GET is allowed here");
    }
}
