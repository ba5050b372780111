package dev.grapevine.ledger.document;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.form.JsonObject;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.query.RandomQueries;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The normal form in which CouchDB returns values. */
class DocumentTest {
    private static String normal(String value) {
        return Document.normalForm(copyFromUtf8(value), JsonLibrary.FIRST).toStringUtf8();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
        1.0                  | 1
        1e2                  | 100
        -0                   | 0
        9007199254740993     | 9007199254740992
        12345678901234567890 | 12345678901234567000
        1e21                 | 1e+21
        2e23                 | 2e+23
        0.000001             | 0.000001
        15e-11               | 1.5e-10
        5e-324               | 0.0
        "<&>\\u2028\\/"      | "\\u003c\\u0026\\u003e\\u2028/"
        "\\u0008\\u0001"     | "\\b\\u0001"
        "\\ud800\\u0041"     | "\uFFFDA"
        { "b":1,"a":2,"b":[ ] } | {"a":2,"b":[]}
        {"\uD83D\uDE00":1,"\uFB00":2} | {"\uFB00":2,"\uD83D\uDE00":1}
        """)
    void anObjectComesBackInNormalForm(String written, String read) {
        assertThat(normal(" {\"v\": " + written + "}\n")).isEqualTo("{\"v\":" + read + "}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "[ 1.0 ]", "null", "{\"a\": 1} x", "{\"a\": 1,}", "{\"a\": 01}", "{\"a\": 1e400}"})
    void anyOtherValueComesBackAsWritten(String value) {
        assertThat(normal(value)).isEqualTo(value);
    }

    @Test
    void eachByteThatIsNotUtf8IsReplaced() {
        ByteString value = copyFromUtf8("{\"v\":\"")
                .concat(ByteString.fromHex("e282eda080"))
                .concat(copyFromUtf8("\"}"));

        assertThat(Document.normalForm(value, JsonLibrary.FIRST).toStringUtf8())
                .isEqualTo("{\"v\":\"" + "\uFFFD".repeat(5) + "\"}");
    }

    @Test
    void aValueMayBeAsDeepAsGoAllows() {
        String deepest = "[".repeat(9_999) + "]".repeat(9_999);

        assertThat(normal("{\"v\": " + deepest + "}")).isEqualTo("{\"v\":" + deepest + "}");
        assertThat(normal("{\"v\": [" + deepest + "]}")).startsWith("{\"v\": [");
    }

    @Test
    void aDocumentHasTheMembersOfItsFullyDecodedTree() throws Exception {
        RandomQueries values = new RandomQueries(1);
        Random random = new Random(1);
        List<String> letters =
                List.of("a", "\\u0061", "b", "\u00e9", "\uFB00", "\\ud83d\\ude00", "\uD83D\uDE00", "\\n", ",");
        for (int round = 0; round < 500; round++) {
            ByteString text =
                    MemoryDocuments.json(Stream.generate(() -> random.ints(random.nextInt(4), 0, letters.size())
                                    .mapToObj(letters::get)
                                    .collect(Collectors.joining(
                                            "", "'", "':[" + random.nextInt(100) + "," + values.value() + "]")))
                            .limit(random.nextInt(80))
                            .filter(member -> !member.contains("9007") && !member.contains("1.0"))
                            .collect(Collectors.joining(",", "{", "}")));
            Json.Members tree = (Json.Members) new JsonReader(text, JsonReader.Kind.QUERY).whole();
            Json.Members fields = new Document(ByteString.EMPTY, text, JsonLibrary.FIRST).fields();

            tree.byName().forEach((name, value) -> assertThat(fields.get(name)).isEqualTo(value));
            assertThat(fields.get("ac")).isNull();
            assertThat(fields.byName()).hasSize(tree.byName().size() + 3);
            assertThat(Document.normalForm(text, JsonLibrary.FIRST).toStringUtf8())
                    .isEqualTo(JsonWriter.write(tree));
        }
    }

    @Test
    void aLongStringKeepsItsSurrogatePairs() {
        String string = "a" + "\uD83D\uDE00".repeat(20_000);

        assertThat(normal("{\"v\": \"" + string + "<\"}")).isEqualTo("{\"v\":\"" + string + "\\u003c\"}");
    }

    @Test
    void readsAndValidationAgreeOnWhatAnObjectIs() {
        Random random = new Random(1);
        String alphabet = "{}[]\",:\\ u01e9.-+tn";
        for (int round = 0; round < 20_000; round++) {
            StringBuilder text = new StringBuilder(" {\"a\":[1.5e3,{},\"\\u00e9\"],\"b\":{\"c\":[[],null,true]}}");
            for (int edits = 1 + random.nextInt(2); edits > 0; edits--) {
                int at = 2 + random.nextInt(text.length() - 2);
                text.replace(at, at + random.nextInt(2), "" + alphabet.charAt(random.nextInt(alphabet.length())));
            }
            boolean isNormalised = !normal(text.toString()).startsWith(" ");

            assertThat(isNormalised)
                    .as("%s", text)
                    .isEqualTo(JsonObject.read(copyFromUtf8(text.toString())).isPresent());
        }
    }
}
