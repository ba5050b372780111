package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** The argument of {@code $regex}. CouchDB runs PCRE on the UTF-8 bytes of pattern and value, unless the pattern begins with {@code (*UTF8)}. */
final class RegularExpression {
    /** PCRE limits a compiled pattern to 64 KiB. */
    private static final int MAX_LENGTH = 1 << 15;

    /** About what a compiled pattern takes for each class, and for each character of the translation. One {@code \b} has eight classes. */
    private static final long BYTES_OF_CLASS = 400;

    private static final long BYTES_OF_CHARACTER = 4;
    private static final String UNICODE = "(*UTF8)";

    private final Pattern pattern;
    private final boolean onBytes;

    private RegularExpression(Pattern pattern, boolean onBytes) {
        this.pattern = pattern;
        this.onBytes = onBytes;
    }

    /** @throws QueryException if PCRE refuses the expression, or if it uses a feature of PCRE that Java lacks */
    static RegularExpression compile(String source, Effort effort) {
        boolean onBytes = !source.startsWith(UNICODE);
        try {
            PcreTranslator.require(source.length() <= MAX_LENGTH);
            String java = PcreTranslator.translate(onBytes ? bytesOf(source) : source.substring(UNICODE.length()));
            long classes = java.chars().filter(character -> character == '[').count();
            effort.allocate(BYTES_OF_CLASS * (1 + classes) + BYTES_OF_CHARACTER * java.length());
            return new RegularExpression(Pattern.compile(java, Pattern.UNIX_LINES | Pattern.UNICODE_CASE), onBytes);
        } catch (PatternSyntaxException e) {
            throw SelectorParser.badArgument(Operator.REGEX, new Json.Text(source));
        }
    }

    private static String bytesOf(String text) {
        return new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1);
    }

    /** Too much backtracking counts as no match, as in CouchDB. */
    boolean isFoundIn(String value, Effort effort) {
        effort.compare(value.length() / 64);
        try {
            return pattern.matcher(new Counted(onBytes ? bytesOf(value) : value, effort))
                    .useTransparentBounds(true)
                    .find();
        } catch (OutOfStepsException e) {
            return false;
        } catch (StackOverflowError e) {
            throw new QueryException("a regular expression repeats a group too often for a value of " + value.length()
                    + " characters; use a character class instead of alternatives, or a possessive quantifier");
        }
    }

    private static final class OutOfStepsException extends RuntimeException {
        private static final long serialVersionUID = 1;

        OutOfStepsException() {
            super(null, null, false, false);
        }
    }

    /** A text that counts the matcher's steps. With transparent bounds, every lookahead asks for the length; see {@link PcreTranslator#TICK}. */
    private record Counted(String text, Effort effort) implements CharSequence {
        private void step() {
            if (!effort.regexStep()) {
                throw new OutOfStepsException();
            }
        }

        @Override
        public int length() {
            step();
            return text.length();
        }

        @Override
        public char charAt(int index) {
            step();
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
