package dev.grapevine.bank.pressure;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.contract.BankContract;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * A rich query over the keys of one shelf, and the model of its results.
 *
 * @param selector in JSON
 * @param matches decides what the selector means for a document's text
 * @param projected whether the query asks only for the field {@code version}
 */
record Query(String selector, Predicate<String> matches, boolean projected) {
    /** Chooses a query. One kind looks for the text of a given document through the index of texts. */
    static Query random(Document sample, RandomGenerator random) {
        String word = Document.WORDS.get(random.nextInt(Document.WORDS.size()));
        String shelf = "{\"shelf\":" + sample.shelf();
        String text = shelf + ",\"text\":";
        boolean projected = random.nextInt(4) != 0;
        return switch (random.nextInt(6)) {
            case 0 -> new Query(shelf + "}", any -> true, projected);
            case 1 -> new Query("{\"text\":\"" + sample.text() + "\"}", sample.text()::equals, projected);
            case 2 -> new Query(text + regex(word) + "}", found -> found.contains(word), projected);
            case 3 -> new Query(text + regex(".*" + word + ".*") + "}", found -> found.contains(word), projected);
            case 4 ->
                new Query(
                        text + "{\"$not\":" + regex(".*" + word + ".*") + "}}",
                        found -> !found.contains(word),
                        projected);
            default ->
                new Query(
                        text + regex("^([a-z0-9]|\\\\s)+$") + "}",
                        found -> found.chars().allMatch(letter -> letter < 0x80),
                        projected);
        };
    }

    private static String regex(String pattern) {
        return "{\"$regex\":\"" + pattern + "\"}";
    }

    String json() {
        return "{\"selector\":" + selector + (projected ? ",\"fields\":[\"version\"]}" : "}");
    }

    /**
     * Returns the keys for which an answer agrees with no version that was current during the call.
     *
     * @param before the committed version of each key of the shelf when the call began
     * @param answer the keys with the digests of their values
     */
    List<String> wrongKeys(Map<String, Slot.Version> before, List<Map.Entry<String, String>> answer) {
        List<String> wrong = new ArrayList<>();
        answer.stream()
                .map(Map.Entry::getKey)
                .filter(key -> !before.containsKey(key))
                .forEach(wrong::add);
        before.forEach((key, oldest) -> {
            List<String> found = answer.stream()
                    .filter(result -> result.getKey().equals(key))
                    .map(Map.Entry::getValue)
                    .toList();
            if (oldest.andLater().map(this::results).noneMatch(found::equals)) {
                wrong.add(key);
            }
        });
        return wrong;
    }

    private List<String> results(Slot.Version version) {
        Document document = version.document;
        if (document == null || !matches.test(document.text())) {
            return List.of();
        }
        return List.of(
                projected
                        ? BankContract.digest(ByteString.copyFromUtf8("{\"version\":" + document.version() + "}"))
                        : version.digest);
    }
}
