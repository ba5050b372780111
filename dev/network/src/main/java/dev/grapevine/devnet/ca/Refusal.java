package dev.grapevine.devnet.ca;

import java.util.Locale;
import java.util.Map;

/** An error response with Fabric CA's HTTP status, error code and text. Applications match the code or the text. */
final class Refusal extends Exception {
    private static final long serialVersionUID = 1;

    /** The codes of Fabric CA's package {@code caerrors} that reach a client. */
    enum Code {
        UNKNOWN(0),
        METHOD_NOT_ALLOWED(1),
        NO_AUTHORIZATION_HEADER(2),
        EMPTY_BODY(4),
        BAD_BODY(5),
        GETTING_AFFILIATION(16),
        CA_NOT_FOUND(19),
        AUTHENTICATION_FAILURE(20),
        BAD_CSR(31),
        ADD_IDENTITY(52),
        REMOVE_IDENTITY(56),
        MODIFY_IDENTITY(58),
        ADD_AFFILIATION(60),
        REMOVE_AFFILIATION(61),
        NOT_FOUND(63),
        MODIFY_AFFILIATION(64),
        AUTHORIZATION_FAILURE(71),
        ALREADY_REGISTERED(74),
        WRONG_COMMON_NAME(77),
        INVALID_BOOLEAN(79),
        INVALID_CSR(80),
        INVALID_MAX_ENROLLMENTS(82);

        private final int number;

        Code(int number) {
            this.number = number;
        }
    }

    private final int status;
    private final Code code;
    private final String text;

    /** @param reason what the network prints, which may say more than the text for the client */
    Refusal(int status, Code code, String text, String reason) {
        super(reason);
        this.status = status;
        this.code = code;
        this.text = text;
    }

    Refusal(int status, Code code, String text) {
        this(status, code, text, text);
    }

    static Refusal unauthenticated(String reason) {
        return new Refusal(401, Code.AUTHENTICATION_FAILURE, "Authentication failure", reason);
    }

    static Refusal unauthorised(String reason) {
        return new Refusal(403, Code.AUTHORIZATION_FAILURE, "Authorization failure", reason);
    }

    /** @param kind {@code User} or {@code affiliation}, as Fabric CA spells them */
    static Refusal missing(String kind, String name) {
        return new Refusal(
                404,
                Code.NOT_FOUND,
                "Failed to get " + kind + ": sql: no rows in result set",
                "the " + kind.toLowerCase(Locale.ROOT) + " '" + name + "' does not exist");
    }

    static Refusal unsupported(String feature) {
        return new Refusal(501, Code.UNKNOWN, "Grapevine's development CA does not support " + feature);
    }

    int status() {
        return status;
    }

    Map<String, Object> json() {
        return Map.of("code", code.number, "message", text);
    }
}
