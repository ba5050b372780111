package dev.grapevine.crypto.pem;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One block of PEM text, read as Go's decoder reads it, since what it accepts decides who is a member.
 *
 * @param type what follows BEGIN
 * @param content the decoded bytes
 * @param rest all that follows the block's last line
 */
public record Pem(String type, ByteString content, ByteString rest) {
    private static final String BEGIN = "-----BEGIN ";
    private static final String END = "-----END ";
    private static final String DASHES = "-----";
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    /** The first well-formed block in the text. Each END line is paired with the last BEGIN before it, and malformed pairs are skipped. */
    public static Optional<Pem> first(ByteString text) {
        String all = text.toString(StandardCharsets.ISO_8859_1);
        int from = 0;
        for (int end = all.indexOf("\n" + END); end >= 0; end = all.indexOf("\n" + END, from)) {
            int begin = from + all.substring(from, end).lastIndexOf(BEGIN);
            boolean paired = begin == from || (begin > from && all.charAt(begin - 1) == '\n');
            from = end + 1 + END.length();
            if (!paired || !line(all, begin).endsWith(DASHES)) {
                continue;
            }
            int body = afterHeaders(all, afterLine(all, begin));
            if (body > from) {
                // Go has read the END line as a header, and gives up.
                break;
            }
            Optional<Pem> block = between(all, begin, body, end + 1, text);
            if (block.isPresent()) {
                return block;
            }
        }
        return Optional.empty();
    }

    /** All well-formed blocks in the text. */
    public static List<Pem> all(ByteString text) {
        return Stream.iterate(first(text), Optional::isPresent, block -> first(block.get().rest))
                .flatMap(Optional::stream)
                .toList();
    }

    /** The text of one block: 64 columns and a final newline. */
    public static ByteString encode(String type, ByteString content) {
        return ByteString.copyFromUtf8(BEGIN + type + DASHES + "\n" + LINES.encodeToString(content.toByteArray()) + "\n"
                + END + type + DASHES + "\n");
    }

    /** The three positions are the starts of the BEGIN line, of the base64 text and of the END line. */
    private static Optional<Pem> between(String all, int begin, int body, int end, ByteString text) {
        String first = line(all, begin);
        String type = first.substring(BEGIN.length(), first.length() - DASHES.length());
        boolean onlyHeaders = body == end && body > afterLine(all, begin);
        if (onlyHeaders || !line(all, end).equals(END + type + DASHES)) {
            return Optional.empty();
        }
        return decode(all.substring(body, end))
                .map(content -> new Pem(type, content, text.substring(afterLine(all, end))));
    }

    private static int afterHeaders(String all, int from) {
        int at = from;
        while (line(all, at).indexOf(':') >= 0) {
            at = afterLine(all, at);
        }
        return at;
    }

    private static Optional<ByteString> decode(String base64) {
        try {
            String compact =
                    base64.replace("\n", "").replace("\r", "").replace(" ", "").replace("\t", "");
            if (compact.length() % 4 != 0) {
                return Optional.empty();
            }
            return Optional.of(ByteString.copyFrom(Base64.getDecoder().decode(compact)));
        } catch (IllegalArgumentException notBase64) {
            return Optional.empty();
        }
    }

    /** The line that starts here, without its end and its trailing blanks. */
    private static String line(String all, int from) {
        int end = all.indexOf('\n', from);
        String line = end < 0 ? all.substring(from) : all.substring(from, end);
        int last = line.length();
        if (end >= 0 && line.endsWith("\r")) {
            last--;
        }
        while (last > 0 && (line.charAt(last - 1) == ' ' || line.charAt(last - 1) == '\t')) {
            last--;
        }
        return line.substring(0, last);
    }

    private static int afterLine(String all, int from) {
        int end = all.indexOf('\n', from);
        return end < 0 ? all.length() : end + 1;
    }
}
