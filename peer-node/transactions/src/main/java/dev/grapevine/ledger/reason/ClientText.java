package dev.grapevine.ledger.reason;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.Hex;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Shows names and keys that a client has chosen. The results are short, and cannot break a line or control a terminal. */
public final class ClientText {
    private static final int MAX_BYTES = 200;
    private static final int DIGEST_BYTES = 8;
    private static final Pattern HIDDEN = Pattern.compile("[\\p{C}\\p{Zl}\\p{Zp}\"\uFFFD]|\\\\(?=u)");
    private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.+@/-]+");

    private ClientText() {}

    /** Escapes text in the form that the commands read keys in. A long text ends with its size and digest, so that it stays distinct. */
    public static String of(ByteString text) {
        if (text.size() <= MAX_BYTES) {
            return escape(text.toStringUtf8());
        }
        int end = MAX_BYTES;
        while (end > 0 && (text.byteAt(end) & 0xc0) == 0x80) {
            end--;
        }
        return escape(text.substring(0, end).toStringUtf8()) + "… (" + text.size() + " bytes, SHA-256 "
                + Hex.of(Sha256.of(text).substring(0, DIGEST_BYTES)) + "…)";
    }

    private static String escape(String text) {
        return HIDDEN.matcher(text)
                .replaceAll(hidden -> hidden.group()
                        .chars()
                        .mapToObj(unit -> "\\\\u" + HexFormat.of().toHexDigits((char) unit))
                        .collect(Collectors.joining()));
    }

    /** Shows a value or an argument. Its quotation marks stay, so that JSON remains readable. */
    public static String value(ByteString value) {
        return value.isEmpty() ? "\"\"" : of(value).replace("\\u0022", "\"");
    }

    public static String quoted(ByteString text) {
        return '"' + of(text) + '"';
    }

    /** Shows the name of a chaincode, a collection or an MSP, in quotes unless it is an ordinary one. */
    public static String name(ByteString name) {
        String text = of(name);
        return PLAIN_NAME.matcher(text).matches() ? text : '"' + text + '"';
    }

    /** Shows a public key as text, and the hash that stands for a private key in hexadecimal. */
    public static String key(Space space, ByteString key) {
        return space.isPublic()
                ? of(key)
                : shortened(Hex.of(key.substring(0, Math.min(key.size(), MAX_BYTES))), MAX_BYTES);
    }

    /** Names a key and its owner within a sentence. */
    public static String keyIn(Space space, ByteString key) {
        return space.isPublic()
                ? "the key " + quoted(key) + " of " + space(space)
                : "the private key with the hash " + key(space, key) + " in " + space(space);
    }

    /** Names a chaincode or one of its collections within a sentence. */
    public static String space(Space space) {
        return (space.isPublic() ? "" : "collection " + name(space.collection()) + " of ") + "chaincode "
                + name(space.namespace());
    }

    /** Cuts a text that is already escaped to a number of characters. */
    public static String shortened(String text, int length) {
        if (text.length() <= length) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(length - 1)) ? length - 1 : length) + "…";
    }
}
