package dev.grapevine.bank.pressure;

import dev.grapevine.bank.contract.BankContract;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * One version of a key's value. Its JSON is in normal form, so the peer returns the bytes that were written.
 *
 * @param text a long text in an indexed field, which no other document has
 * @param filler the length of a field that only makes the value large
 */
record Document(int shelf, String text, int filler, int version) {
    /** Latin, accents in both forms, Greek, Cyrillic, Arabic, Devanagari, Thai, Chinese, Hangul and emoji. */
    static final List<String> WORDS = List.of(
            "grape",
            "vine",
            "cellar",
            "cr\u00e8me",
            "cre\u0300me",
            "σταφύλι",
            "виноград",
            "عنب",
            "अंगूर",
            "องุ่น",
            "葡萄",
            "포도",
            "🍇");

    private static final int ASCII_WORDS = 3;

    /** Collation reorders and contracts these marks, which makes long runs of them expensive. */
    private static final List<String> MARKS = List.of("\u0f71", "\u0301", "\u0301\u0316", "\u0f71\u0f72");

    private static final int SHORTEST_TEXT = 50;
    private static final int LONGEST_TEXT = 50_000;

    static Document random(String key, int shelf, int filler, int version, RandomGenerator random) {
        int length = (int) Math.exp(random.nextDouble(Math.log(SHORTEST_TEXT), Math.log(LONGEST_TEXT)));
        int vocabulary = random.nextInt(4) == 0 ? ASCII_WORDS : WORDS.size();
        List<String> words = random.ints(4, 0, vocabulary).mapToObj(WORDS::get).toList();
        StringBuilder text = new StringBuilder(key + " " + version);
        if (random.nextInt(5) == 0) {
            text.append(" a").append(MARKS.get(random.nextInt(MARKS.size())).repeat(length));
        }
        while (text.length() < length) {
            text.append(' ').append(words.get(random.nextInt(1, words.size())));
        }
        // A search for the last word has to go through the whole text.
        return new Document(shelf, text + " " + words.get(0), filler, version);
    }

    /** Returns the JSON with a placeholder for the filler, which the chaincode expands. */
    String template() {
        return "{\"filler\":\"%s\",\"shelf\":%s,\"text\":\"%s\",\"version\":%s}"
                .formatted(BankContract.FILLER, shelf, text, version);
    }

    String json() {
        return BankContract.fill(template(), filler);
    }
}
