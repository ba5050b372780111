package dev.grapevine.crypto.yaml;

import com.google.protobuf.ByteString;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The text of a file in UTF-8 or UTF-16. As YAML has it, a byte-order mark tells them apart, or the zero in the first character, which is plain. */
final class SavedText {
    private static final int MARK = 0xfeff;
    private static final int SWAPPED_MARK = 0xfffe;

    private SavedText() {}

    /** @throws IllegalArgumentException if it is in neither, saying in which line and what to do: the rest of a sentence about the file */
    static String decode(ByteString bytes) {
        Charset charset = charset(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.size());
        boolean fails = charset.newDecoder()
                .decode(bytes.asReadOnlyByteBuffer(), text, true)
                .isError();
        text.flip();
        if (fails) {
            long line = 1 + text.chars().filter(each -> each == '\n').count();
            throw new IllegalArgumentException(
                    "has bytes in line " + line + " that are not valid " + charset + "; save it as UTF-8");
        }
        return text.length() > 0 && text.charAt(0) == MARK
                ? text.subSequence(1, text.length()).toString()
                : text.toString();
    }

    private static Charset charset(ByteString bytes) {
        int first = bytes.size() < 2
                ? 0
                : Byte.toUnsignedInt(bytes.byteAt(0)) << Byte.SIZE | Byte.toUnsignedInt(bytes.byteAt(1));
        if (first == MARK || (first != 0 && first <= 0xff)) {
            return StandardCharsets.UTF_16BE;
        }
        return first == SWAPPED_MARK || (first != 0 && (first & 0xff) == 0)
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }
}
