package dev.grapevine.base.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.Charset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected values are those of Go's {@code json.Unmarshal}. */
class GoJsonTest {
    private static GoJson parse(String text) throws JsonException {
        return GoJson.parse("a.json", ByteString.copyFromUtf8(text));
    }

    /** Reads {@code struct { S string; B bool; I *int32; U uint64; O *struct { X, Y string } }}. */
    private static String read(String text) throws JsonException {
        GoJson json = parse(text);
        return json.field("s").string() + "/" + json.field("b").bool() + "/"
                + json.field("i").int32(1) + "/"
                + Long.toUnsignedString(json.field("u").uint64()) + "/"
                + json.field("o").field("x").string()
                + json.field("o").field("y").string();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    {} | /false/1/0/
    null | /false/1/0/
    {"S": "a", "B": true, "I": -0, "U": 18446744073709551615, "O": {"X": "x"}} | a/true/0/18446744073709551615/x
    {"s": null, "b": null, "i": null, "u": null, "o": null} | /false/1/0/
    {"s": "a", "S": "b", "B": true, "b": false} | b/false/1/0/
    {"s": "a", "s": null, "i": 5, "i": null, "u": 5, "u": null} | a/false/1/5/
    {"o": {"x": "x"}, "o": {"y": "y"}} | /false/1/0/xy
    {"o": {"x": "x"}, "o": null, "o": {"y": "y"}} | /false/1/0/y
    {"ſ": "a", "ı": 5, "other": [1e999, {}]} | a/false/1/0/
    {"\\u0073": "\\ud83c\\udf47\\ud83c\\/\\""} | 🍇\ufffd/"/false/1/0/
    """)
    void readsAStructAsGoDoes(String json, String expected) throws JsonException {
        assertThat(read(json)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    {"B": "yes"} | column 7: "B" must be true or false, not the string "yes"
    {"b": 1, "b": true} | column 7: "b" must be true or false, not 1
    {"s": 5} | column 7: "s" must be a string, not 5
    {"i": "3"} | column 7: "i" must be a number, not the string "3"
    {"i": 3.0} | column 7: "i" must be an integer from -2147483648 to 2147483647, not 3.0
    {"i": 2147483648} | column 7: "i" must be an integer from -2147483648 to 2147483647, not 2147483648
    {"u": -0} | column 7: "u" must be an integer from 0 to 18446744073709551615, not -0
    {"u": 1e3} | column 7: "u" must be an integer from 0 to 18446744073709551615, not 1e3
    {"o": "-----BEGIN PRIVATE KEY----- secret"} | column 7: "o" must be an object, not a string
    [] | column 1: the document must be an object, not an array
    `` | column 1: expected a value but found nothing
    {"s": "a",} | column 11: Unexpected character ('}' (code 125)): was expecting double-quote to start field name
    {"s": "a"} {} | column 12: expected the end of the JSON but found another value
    {"s": "a" | column 10: Unexpected end-of-input: expected close marker for Object
    {"s": "a | column 9: Unexpected end-of-input: was expecting closing quote for a string value
    {"i": 01} | column 8: Invalid numeric value: Leading zeroes not allowed
    {"i": NaN} | column 10: Non-standard token 'NaN'
    {"s" "a"} | column 6: Unexpected character ('"' (code 34)): was expecting a colon to separate field name and value
    // note | column 1: Unexpected character ('/' (code 47)): maybe a (non-standard) comment?
    {'s': 1} | column 2: Unexpected character (''' (code 39)): was expecting double-quote to start field name
    {“s”: 1} | column 2: Unexpected character ('“' (code 8220 / 0x201c)): was expecting double-quote to start field name
    {"s": "C:\\data"} | column 11: Unrecognized character escape 'd' (code 100)
    """)
    void refusesWhatGoRefusesWithPositionAndCause(String json, String error) {
        assertThatThrownBy(() -> read(json)).isInstanceOf(JsonException.class).hasMessage("a.json, line 1, " + error);
    }

    @Test
    void countsLines() {
        assertThatThrownBy(() -> read("{\r\n  \"s\": \"first\r\nsecond\"}"))
                .hasMessageStartingWith("a.json, line 2, column 14: Illegal unquoted character");
    }

    @Test
    void doesNotQuoteASecretWhoseQuotesAreMissing() {
        assertThatThrownBy(() -> parse("{\"key\": " + "a".repeat(24) + "secret}"))
                .hasMessageContaining("Unrecognized token '" + "a".repeat(24) + "...'");
    }

    @Test
    void readsLongStringsLongNumbersAndInvalidUtf8AsGoDoes() throws JsonException {
        assertThat(parse('"' + "a".repeat(20_000_001) + '"').string().length()).isEqualTo(20_000_001);
        assertThat(parse("1." + "0".repeat(2_000)).float64()).isEqualTo(1);
        assertThat(GoJson.parse("a.json", ByteString.fromHex("22e922")).string())
                .isEqualTo("\ufffd");
    }

    @Test
    void readsALongKeyAsGoDoes() throws JsonException {
        assertThat(parse("{\"" + "k".repeat(50_001) + "\": 1, \"type\": \"golang\"}")
                        .field("type")
                        .string())
                .isEqualTo("golang");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    \\ud800 | \ufffd
    a\\uDC00b | a\ufffdb
    \\ud800\\u0041 | \ufffdA
    \\ud800\\ud83d\\ude00\\ude00 | \ufffd\ud83d\ude00\ufffd
    \\\\ud800 | \\ud800
    \\\\\\ud800 | \\\ufffd
    """)
    void replacesLoneSurrogatesInKeysAndValuesAsGoDoes(String escaped, String meant) throws JsonException {
        assertThat(parse("{\"" + escaped + "\": \"" + escaped + "\"}").any()).isEqualTo(Map.of(meant, meant));
    }

    @Test
    void readsValuesAsTheyWereTyped() throws JsonException {
        assertThat(parse("{\n\t\"z\": [1.10, true, null],\n\t\"a\": \"x\\/y\"}").asTyped())
                .hasToString("{z=[1.10, true, null], a=x/y}");
        assertThatThrownBy(() -> parse("{\"a\": 1, \"a\": 2}").asTyped())
                .hasMessage("a.json, line 1, column 15: \"a\" is a duplicate key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsTheEncodingsOfWindows(String encoding) throws JsonException {
        ByteString file = ByteString.copyFrom("\ufeff\"é\"\r\n", Charset.forName(encoding));

        assertThat(GoJson.parse("a.json", file).string()).isEqualTo("é");
    }

    @Test
    void keysOfAMapKeepTheirCase() throws JsonException {
        assertThat(parse("{\"a\": [1, null, true], \"A\": \"x\"}").any())
                .isEqualTo(Map.of("a", Arrays.asList(1.0, null, true), "A", "x"));
    }

    @Test
    void namesTheKeysThatNoFieldMatches() throws JsonException {
        assertThat(parse("{\"Name\": 1, \"nmae\": 2}").otherKeys(List.of("name")))
                .containsExactly("nmae");
    }

    @Test
    void refusesADocumentThatWouldExhaustTheStackOrTheHeap() {
        assertThatThrownBy(() -> parse("[".repeat(100_000))).hasMessageEndingWith("more than 500 levels");
        assertThatThrownBy(() -> parse("[" + "\"\",".repeat(1_000_000) + "0]"))
                .hasMessageEndingWith("more than 1000000 values");
    }
}
