package dev.grapevine.laboratory.recording;

import dev.grapevine.ledger.query.Query;
import java.util.List;

/**
 * Texts whose end is each peer's own: what a parser has to say, or why a program could not be reached. Fabric's own releases differ there, and
 * nobody signs or compares them.
 */
final class PeerSpecificTexts {
    /** The fixed beginnings of such texts. */
    private static final List<String> BEGINNINGS = List.of(
            "unmarshal failed: ",
            "error unmarshalling ",
            "invalid header type ",
            "could not parse as a chaincode install package: ",
            "could not build chaincode: ",
            "could not decode input arg for *lifecycle.Invocation.",
            "Failed to authorize invocation due to failed ACL check: ",
            "with different parameters",
            "failed to unmarshal response for transaction ",
            "could not launch chaincode ",
            "invalid member org policy for collection ",
            "error in member org policy: ",
            "access denied: channel [");

    private static final List<String> GO_JSON_ERRORS =
            List.of("EOF", "unexpected EOF", "invalid character ", "json: cannot unmarshal ", "panic during execution");

    private PeerSpecificTexts() {}

    static boolean areEqual(String here, String recorded) {
        return here.equals(recorded)
                || areOfMalformedQuery(here, recorded)
                || BEGINNINGS.stream()
                        .anyMatch(beginning -> here.contains(beginning)
                                && closed(here, beginning).equals(closed(recorded, beginning)));
    }

    /** For a query that is no JSON object, a Go peer passes on its parser's words, which have no fixed beginning. */
    private static boolean areOfMalformedQuery(String here, String recorded) {
        int start = here.indexOf(Query.MALFORMED);
        return start >= 0
                && recorded.startsWith(here.substring(0, start))
                && GO_JSON_ERRORS.stream().anyMatch(error -> recorded.startsWith(error, start));
    }

    private static String closed(String text, String beginning) {
        int start = text.indexOf(beginning);
        return start < 0 ? text : text.substring(0, start + beginning.length());
    }
}
