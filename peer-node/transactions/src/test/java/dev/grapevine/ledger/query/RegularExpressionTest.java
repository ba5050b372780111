package dev.grapevine.ledger.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Document;
import dev.grapevine.ledger.document.Json;
import dev.grapevine.ledger.document.JsonLibrary;
import dev.grapevine.ledger.document.JsonReader;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The places where PCRE on bytes differs from the matchers that stand in for it. */
@Tag("full")
class RegularExpressionTest {
    private static boolean finds(String pattern, String value) {
        return RegularExpression.compile(pattern, Effort.untimed()).isFoundIn(value, Effort.untimed());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        ^..$                  ; é        ; ab1
        (*UTF8)^.$            ; é        ; ab
        ^[[:alpha:]]+$        ; ab       ; :1
        ^[[:^digit:]x]$       ; a        ; 1
        ^[a[]$                ; [        ; b
        ^[]a]$                ; ]        ; b
        ^[a&&b]$              ; &        ; c
        ^[\\w-]+$             ; a-b      ; a+b
        ^[^\\W\\d]$           ; a        ; 1
        ^a{,2}{$              ; a{,2}{   ; aa
        ^a{2,3}?$             ; aaa      ; a
        \\bb\\B               ; a bc     ; abc
        ^(?P<x>.)(?P=x)$      ; aa       ; ab
        ^(a)(?<y>b)\\g{1}\\k<y>$ ; abab  ; abba
        (?x) ^a \\. b (?#no) $ # comment ; a.b ; a . b
        ^(?i:a)b(?i)c$        ; AbC      ; ABC
        ^\\x41\\101\\y$       ; AAy      ; AA
        ^\\Q.*\\E+$           ; .**      ; ab
        (?<=a|bc)d            ; bcd      ; cd
        ^a\\Kb$               ; ab       ; b
        ^\\p{Lu}\\PL$         ; A1       ; a1
        (*UTF)^.$             ; é        ; ab
        [[:<:]]b[[:>:]]       ; a b      ; ab b1
        ^[a\\E]$              ; a        ; E
        ^[\\E]a]$             ; a        ; Ea]
        ^[\\Qa\\E-\\Qc\\E]$   ; b        ; -
        ^[\\Qa-c\\E]$         ; -        ; b
        """)
    void aPatternMeansWhatItMeansToPcre(String pattern, String match, String other) {
        assertThat(finds(pattern, match)).isTrue();
        assertThat(finds(pattern, other)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"(", "a)", "[a", "*a", "a**", "[z-a]", "[[:nothing:]]", "a\\", "\\u0041", "a{3,2}", "[\\Q\\E]"})
    void aPatternThatPcreRefusesIsABadArgument(String pattern) {
        assertThatThrownBy(() -> finds(pattern, "")).hasMessageContaining("Error:bad_arg");
    }

    @ParameterizedTest
    @ValueSource(strings = {"(a(?1)?)", "(a)?(?(1)b|c)", "a(*SKIP)b", "\\X"})
    void aFeatureThatJavaLacksIsRefusedAndNotMisread(String pattern) {
        assertThatThrownBy(() -> finds(pattern, "")).hasMessageContaining("which this peer does not support");
    }

    @Test
    void generatedPatternsGetTheAnswersOfCouchDb() throws Exception {
        List<Json> texts = List.of();
        List<String> differences = new ArrayList<>();
        List<String> lines = Files.readAllLines(RecordedNetwork.path("json-queries/regular-expressions.jsonl"));
        for (String line : lines) {
            Json.Members record =
                    (Json.Members) new JsonReader(ByteString.copyFromUtf8(line), JsonReader.Kind.QUERY).whole();
            if (record.get("texts") instanceof Json.Array next) {
                texts = next.elements();
            } else {
                String answer = answer(text(record.get("pattern")), texts);
                if (!answer.equals(text(record.get("answer")))) {
                    differences.add(text(record.get("pattern")));
                }
            }
        }

        assertThat(lines).hasSizeGreaterThan(500);
        // The manual names both differences.
        assertThat(differences)
                .satisfiesExactly(
                        lineBreak -> assertThat(lineBreak).contains("\\R{0,2}?\\N"),
                        reference -> assertThat(reference).contains("(?:\\W|\\2++){2,3}"));
    }

    private static String text(@Nullable Json value) {
        return ((Json.Text) Objects.requireNonNull(value)).value();
    }

    private static String answer(String pattern, List<Json> texts) {
        try {
            RegularExpression expression = RegularExpression.compile(pattern, Effort.untimed());
            return texts.stream()
                    .map(text -> expression.isFoundIn(text(text), Effort.timed()) ? "1" : "0")
                    .collect(Collectors.joining());
        } catch (QueryException e) {
            return String.valueOf(e.getMessage()).contains("Error:bad_arg") ? "bad_arg" : e.reason();
        }
    }

    /** The effort of a commit allows only a linear number of steps. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                ".*copper.*",
                "(?i).*COPPER",
                "^([a-z]|\\s)+copper$",
                "^(\\w+\\s)*copper$",
                "(.*) (.*)copper",
                ".*\\bcopper\\b.*",
                "(?s)^(?=.*paid)(?=.*copper)",
                "^(?=.*copper)([a-z]|\\s)+$",
                "(?m)^.*copper$",
                "^((?!iron).)*copper$"
            })
    void aLongTextIsSearchedInLinearTime(String pattern) {
        String text = "goods are paid in cash ".repeat(2_000);

        assertThat(finds(pattern, text + "copper\n")).isTrue();
        assertThat(finds(pattern, text + "coppe\n")).isFalse();
    }

    @Test
    void aPatternWithoutBacktrackingFeaturesNeverRunsAway() {
        assertThat(finds("^(a+)+b", "a".repeat(1_000))).isFalse();
        assertThat(finds("^(a|bc)*$", "a".repeat(100_000))).isTrue();
    }

    @Test
    void aSearchThatIsGivenUpFails() {
        for (String pattern : List.of("^(a+)+\\1b", "^" + "(|)".repeat(60) + "(?!)")) {
            assertThatThrownBy(() -> finds(pattern, "a".repeat(100))).isInstanceOf(QueryException.class);
        }
        assertThatThrownBy(() -> finds("^(a|bc)*\\b$", "a".repeat(1_000_000)))
                .hasMessageContaining("repeats a group too often");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'t':%s}",
                "{'t':{'$not':%s}}",
                "{'$nor':[{'t':%s}]}",
                "{'w':{'$elemMatch':%s}}",
                "{'w':{'$not':{'$allMatch':%s}}}"
            })
    void aQueryFailsWhereverItsSearchIsGivenUp(String selector) {
        Documents documents =
                new MemoryDocuments(Map.of("k", "{'t':'A','w':['A']}".replace("A", "a".repeat(200_000))), List.of());
        String query = "{'selector':" + String.format(selector, "{'$regex':'^(?=a)(a|bc)*$'}") + "}";

        assertThatThrownBy(() -> MemoryDocuments.keys(documents, query))
                .hasMessageContaining("repeats a group too often");
    }

    @Test
    void theFilterOfAnIndexLeavesToQueriesWhatACommitGivesUp() {
        IndexDefinition index = MemoryDocuments.index(
                "{'ddoc':'d','index':{'fields':['t']," + "'partial_filter_selector':{'t':{'$regex':'a+(?=b)c|z'}}}}");
        String start = "{'t':'" + "a".repeat(1_000);
        Documents documents = new MemoryDocuments(Map.of("in", start + "z'}", "out", start + "y'}"), List.of(index));

        assertThat(index.admits(new Document(ByteString.EMPTY, MemoryDocuments.json(start + "y'}"), JsonLibrary.FIRST)))
                .isTrue();
        assertThat(MemoryDocuments.keys(documents, "{'selector':{'t':{'$gt':''}},'use_index':'d'}"))
                .containsExactly("in");
    }
}
