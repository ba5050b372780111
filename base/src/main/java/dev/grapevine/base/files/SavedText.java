package dev.grapevine.base.files;

import com.google.protobuf.ByteString;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** Decodes a file in UTF-8, or in UTF-16 with a byte order mark, which PowerShell writes. The text has no mark. */
public final class SavedText {
    private static final ByteString BIG_ENDIAN = ByteString.fromHex("feff");
    private static final ByteString LITTLE_ENDIAN = ByteString.fromHex("fffe");

    private SavedText() {}

    /** Replaces invalid bytes with U+FFFD. */
    public static String decode(ByteString bytes) {
        String text = bytes.toString(charset(bytes));
        return text.startsWith("\ufeff") ? text.substring(1) : text;
    }

    /** Refuses invalid bytes with an {@link IllegalArgumentException}, whose message continues a sentence about the file. */
    public static String decodeStrictly(ByteString bytes) {
        Charset charset = charset(bytes);
        CharBuffer valid = CharBuffer.allocate(bytes.size());
        if (charset.newDecoder()
                .decode(bytes.asReadOnlyByteBuffer(), valid, true)
                .isError()) {
            long line = 1 + valid.flip().chars().filter(each -> each == '\n').count();
            throw new IllegalArgumentException(
                    "has bytes in line " + line + " that are not valid " + charset + "; save it as UTF-8");
        }
        return decode(bytes);
    }

    private static Charset charset(ByteString bytes) {
        return bytes.startsWith(BIG_ENDIAN) || bytes.startsWith(LITTLE_ENDIAN)
                ? StandardCharsets.UTF_16
                : StandardCharsets.UTF_8;
    }
}
