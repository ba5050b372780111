package dev.grapevine.cli.console;

import dev.grapevine.base.Printable;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A key as it is shown and typed. Composite keys have characters in them that no terminal shows and no shell passes on; these stand as
 * {@code \}{@code u0000}, so that what one command prints can be given to another.
 */
public final class KeyText extends ArgumentText {
    private static final Pattern ESCAPED = Pattern.compile("\\\\u([0-9a-fA-F]{4})");

    /** The key that was typed. */
    @Override
    public String convert(String typed) {
        return ESCAPED.matcher(super.convert(typed))
                .replaceAll(
                        code -> Matcher.quoteReplacement(String.valueOf((char) Integer.parseInt(code.group(1), 16))));
    }

    /** A key on one line, without a tab. The replacement character is escaped too: typed as it is, it would count as a fault of encoding. */
    public static String of(String key) {
        return Printable.lines(key.replace("\\u", "\\u005cu")
                .replace("\t", "\\u0009")
                .replace("\n", "\\u000a")
                .replace("\r", "\\u000d")
                .replace("\uFFFD", "\\ufffd"));
    }
}
