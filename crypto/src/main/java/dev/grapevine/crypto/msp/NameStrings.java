package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Pattern;

/** Decodes the strings in the names of subjects and issuers as Go does. */
final class NameStrings {
    private static final int UTF8 = 0x0c;
    private static final int NUMERIC = 0x12;
    private static final int PRINTABLE = 0x13;
    private static final int T61 = 0x14;
    private static final int IA5 = 0x16;
    private static final int BMP = 0x1e;

    private static final Pattern NUMERIC_TEXT = Pattern.compile("[0-9 ]*");
    /** Asterisk and ampersand do not belong there, but occur in real certificates. */
    private static final Pattern PRINTABLE_TEXT = Pattern.compile("[0-9a-zA-Z '()+,./:=?*&-]*");

    private static final Pattern ASCII_TEXT = Pattern.compile("\\p{ASCII}*");

    private NameStrings() {}

    /**
     * Decodes a value, given with its tag. The result is empty if the value is of no string type that Go knows.
     *
     * @throws RefusedException if the string is not what its type says
     */
    private static Optional<String> decode(ByteString element) throws RefusedException {
        int tag = element.byteAt(0) & 0xff;
        DerCursor in = new DerCursor(element);
        return switch (tag) {
            case UTF8 -> Optional.of(utf8(in.content(tag)));
            case NUMERIC -> Optional.of(matching(NUMERIC_TEXT, in.content(tag)));
            case PRINTABLE -> Optional.of(matching(PRINTABLE_TEXT, in.content(tag)));
            case T61 -> Optional.of(in.content(tag).toString(StandardCharsets.ISO_8859_1));
            case IA5 -> Optional.of(ascii(in.content(tag)));
            case BMP -> Optional.of(basicPlane(in.content(tag)));
            default -> Optional.empty();
        };
    }

    /**
     * Decodes the value of an attribute, which may be of any type but must be well-formed if Go knows the type.
     *
     * @param fractions whether a time may have fractions of a second
     * @return nothing if the value is no string
     */
    static Optional<String> decodeAny(ByteString element, boolean fractions) throws RefusedException {
        DerCursor value = new DerCursor(element);
        switch (element.byteAt(0)) {
            case DerCursor.BOOLEAN -> value.flag();
            case DerCursor.INTEGER -> value.smallInteger();
            case DerCursor.BIT_STRING -> value.bits();
            case DerCursor.OBJECT_IDENTIFIER -> value.identifier();
            case Asn1Times.UTC, Asn1Times.GENERALIZED -> Asn1Times.read(value, fractions);
            default -> {
                return decode(element);
            }
        }
        return Optional.empty();
    }

    static String ascii(ByteString bytes) throws RefusedException {
        return matching(ASCII_TEXT, bytes);
    }

    private static String matching(Pattern allowed, ByteString bytes) throws RefusedException {
        String text = bytes.toString(StandardCharsets.ISO_8859_1);
        demand(allowed.matcher(text).matches(), "a name has a character that its string type does not allow");
        return text;
    }

    private static String utf8(ByteString bytes) throws RefusedException {
        demand(bytes.isValidUtf8(), "a name is not valid UTF-8");
        return bytes.toStringUtf8();
    }

    /** Each character has two bytes, and is neither a surrogate nor a noncharacter. One terminating zero is dropped. */
    private static String basicPlane(ByteString bytes) throws RefusedException {
        String text = ByteBuffer.wrap(bytes.toByteArray()).asCharBuffer().toString();
        demand(
                bytes.size() % 2 == 0 && text.chars().noneMatch(NameStrings::isReserved),
                "a name is not a valid BMPString");
        return text.endsWith("\0") ? text.substring(0, text.length() - 1) : text;
    }

    private static boolean isReserved(int character) {
        return character >= 0xfffe
                || (character >= 0xfdd0 && character <= 0xfdef)
                || Character.isSurrogate((char) character);
    }
}
