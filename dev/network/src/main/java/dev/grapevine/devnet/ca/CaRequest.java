package dev.grapevine.devnet.ca;

import com.google.protobuf.ByteString;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import io.grpc.netty.shaded.io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Locale;

/**
 * An HTTP request to a CA.
 *
 * @param uri the path and the query, as they were sent
 * @param authorization the header of that name; empty if it is missing
 */
record CaRequest(String method, String uri, String authorization, ByteString body) {
    /** Returns the decoded path, without the optional prefix of the API. */
    String path() {
        return new QueryStringDecoder(uri).path().replaceFirst("^/(api/v1/)?", "");
    }

    /** Returns a parameter of the query, which is empty if it is missing. */
    String parameter(String name) {
        return new QueryStringDecoder(uri)
                .parameters()
                .getOrDefault(name, List.of(""))
                .get(0);
    }

    boolean isForced() throws Refusal {
        String force = parameter("force");
        return !force.isEmpty()
                && Attribute.flag(force.toLowerCase(Locale.ROOT))
                        .orElseThrow(() -> new Refusal(
                                400,
                                Refusal.Code.REMOVE_AFFILIATION,
                                "Failed to correctly parse value of 'force' query parameter: " + force));
    }

    GoJson json() throws Refusal, JsonException {
        if (body.isEmpty()) {
            throw new Refusal(400, Refusal.Code.EMPTY_BODY, "Empty request body");
        }
        return GoJson.parse("the body", body);
    }

    /** Returns the name of the CA that the request is for, which is empty for the server's default. */
    String caName() throws Refusal, JsonException {
        return !parameter("ca").isEmpty() || body.isEmpty()
                ? parameter("ca")
                : json().field("caname").string();
    }
}
