package dev.grapevine.proto.json;

import com.google.protobuf.ByteString;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/**
 * The text of a JSON document.
 *
 * @param name what error messages call the document, usually a file name
 */
record Document(String name, String text) {
    private static final String BYTE_ORDER_MARK = "\ufeff";

    /** Decodes UTF-8, and also the UTF-16 and the byte order marks that editors and PowerShell write on Windows. */
    static Document decode(String name, ByteString bytes) {
        String text = bytes.toString(encoding(bytes));
        return new Document(name, text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text);
    }

    /** JSON begins with an ASCII character, so UTF-16 shows in the first two bytes even without a byte order mark. */
    private static Charset encoding(ByteString bytes) {
        if (bytes.size() < 2) {
            return StandardCharsets.UTF_8;
        }
        if (bytes.byteAt(0) == 0 || bytes.byteAt(0) == (byte) 0xfe) {
            return StandardCharsets.UTF_16BE;
        }
        return bytes.byteAt(1) == 0 || bytes.byteAt(0) == (byte) 0xff
                ? StandardCharsets.UTF_16LE
                : StandardCharsets.UTF_8;
    }

    /** An error at an offset into the text. */
    JsonException error(int offset, String cause) {
        long line = 1 + text.chars().limit(offset).filter(c -> c == '\n').count();
        int column = offset - text.lastIndexOf('\n', offset - 1);
        return new JsonException(name + ", line " + line + ", column " + column + ": " + cause);
    }
}
