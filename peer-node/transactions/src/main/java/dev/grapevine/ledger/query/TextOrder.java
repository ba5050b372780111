package dev.grapevine.ledger.query;

import com.ibm.icu.text.CollationElementIterator;
import com.ibm.icu.text.Collator;
import com.ibm.icu.text.Normalizer2;
import com.ibm.icu.text.RawCollationKey;
import com.ibm.icu.text.RuleBasedCollator;
import com.ibm.icu.util.ULocale;
import dev.grapevine.base.cache.PerThread;

/**
 * ICU's root collation of strings, in linear time and without memory that outlasts a call. Safe from any thread.
 *
 * <p>A run of more than 30 combining marks is collated in pieces of 30, so a contraction, such as a Cyrillic I with a
 * breve, is not recognised across more marks.
 */
final class TextOrder {
    /** A frozen collator would make all threads share one lock. */
    private static final PerThread<RuleBasedCollator> COLLATOR = new PerThread<>(TextOrder::newCollator);

    private static final Normalizer2 DECOMPOSITION = Normalizer2.getNFDInstance();

    /** A collator keeps its last texts and up to 144 bytes for each of their characters, so the shared ones see no longer text. */
    private static final int SHORT_TEXT = 1 << 10;

    /** The longest run of combining marks in Unicode's stream-safe text format. */
    private static final int MAX_MARKS = 30;

    private static final int FIRST_MARK = 0x300;

    /** The combining grapheme joiner has no weight, and ends the search for a contraction. */
    private static final char JOINER = '\u034f';

    /** The bits of the primary, secondary and tertiary weight in a collation element. */
    private static final int[] LEVELS = {0xffff0000, 0xff00, 0x3f};

    private TextOrder() {}

    private static RuleBasedCollator newCollator() {
        return (RuleBasedCollator) Collator.getInstance(ULocale.ROOT);
    }

    static String version() {
        return COLLATOR.get().getVersion().toString();
    }

    static int compare(String one, String other) {
        if (one.equals(other)) {
            return 0;
        }
        String first = streamSafe(one);
        String second = streamSafe(other);
        return Math.max(first.length(), second.length()) <= SHORT_TEXT
                ? COLLATOR.get().compare(first, second)
                : compareByLevels(first, second);
    }

    /** Reads both texts once for each level, where the collator would store all their weights. */
    private static int compareByLevels(String one, String other) {
        for (int level : LEVELS) {
            CollationElementIterator first = elements(one);
            CollationElementIterator second = elements(other);
            for (int weight = -1; weight != 0; ) {
                weight = nextWeight(first, level);
                int order = Integer.compareUnsigned(weight, nextWeight(second, level));
                if (order != 0) {
                    return order;
                }
            }
        }
        return 0;
    }

    private static CollationElementIterator elements(String text) {
        return COLLATOR.get().getCollationElementIterator(text);
    }

    /** Returns zero at the end of the text. */
    private static int nextWeight(CollationElementIterator elements, int level) {
        for (int next = elements.next(); next != CollationElementIterator.NULLORDER; next = elements.next()) {
            if ((next & level) != 0) {
                return next & level;
            }
        }
        return 0;
    }

    /** The sort key of a text, of which only the first {@code bytes} are valid. */
    static RawCollationKey key(String text, int bytes) {
        String safe = streamSafe(text);
        return safe.length() <= SHORT_TEXT
                ? COLLATOR.get().getRawCollationKey(safe, null)
                : newCollator().getRawCollationKey(significantPart(safe, bytes), null);
    }

    /** The start of a text that decides the first bytes of its key. A key begins with a byte or more for each primary weight. */
    private static String significantPart(String text, int bytes) {
        CollationElementIterator elements = elements(text);
        for (int weights = 0; weights < 2 * bytes; weights++) {
            if (nextWeight(elements, LEVELS[0]) == 0) {
                return text;
            }
        }
        return text.substring(0, elements.getOffset());
    }

    /**
     * Breaks up runs of combining marks that are longer than any script needs. For each mark that can begin a contraction, such as U+0F71, ICU
     * searches the rest of the run, which takes quadratic time.
     */
    private static String streamSafe(String text) {
        StringBuilder safe = new StringBuilder(0);
        int copied = 0;
        int marks = 0;
        for (int index = 0; index < text.length(); ) {
            int character = text.codePointAt(index);
            marks = character < FIRST_MARK || DECOMPOSITION.hasBoundaryBefore(character) ? 0 : marks + 1;
            if (marks > MAX_MARKS) {
                safe.append(text, copied, index).append(JOINER);
                copied = index;
                marks = 1;
            }
            index += Character.charCount(character);
        }
        return copied == 0 ? text : safe.append(text, copied, text.length()).toString();
    }
}
