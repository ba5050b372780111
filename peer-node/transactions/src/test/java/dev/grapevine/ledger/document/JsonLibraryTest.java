package dev.grapevine.ledger.document;

import static dev.grapevine.ledger.document.JsonLibrary.FIRST;
import static dev.grapevine.ledger.document.JsonLibrary.FIRST_OF_GO_1_27;
import static dev.grapevine.ledger.document.JsonLibrary.SECOND;
import static dev.grapevine.ledger.query.MemoryDocuments.json;
import static dev.grapevine.ledger.query.MemoryDocuments.keys;
import static dev.grapevine.ledger.query.MemoryDocuments.pages;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.query.Documents;
import dev.grapevine.ledger.query.MemoryDocuments;
import dev.grapevine.ledger.query.Query;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single quotes stand for double quotes. */
class JsonLibraryTest {
    private static Documents documents(JsonLibrary library, String value) {
        return new MemoryDocuments(Map.of("k", value), List.of(), library);
    }

    private static String result(JsonLibrary library, String value, String fields) {
        return pages(documents(library, value), "{'selector':{},'fields':" + fields + "}", 10)
                .getFirst()
                .substring("k=".length())
                .replace('"', '\'');
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'a':1, 'a':2}",
                "{'a':1, '\\u0061':2}",
                "{'a':[{'b':1, 'c':{'b':1}, 'b':2}]}",
                "{'a': '\\ud83d'}",
                "{'a': '\\ude00\\ud83d'}",
                "{'\\ud83d\\u0041': 1}"
            })
    void theSecondLibraryTakesSomeObjectsForBinaryData(String text) {
        assertThat(Document.normalForm(json(text), FIRST)).isNotEqualTo(json(text));
        assertThat(Document.normalForm(json(text), SECOND)).isEqualTo(json(text));
        assertThat(new Document(ByteString.EMPTY, json(text), SECOND).result()).isEqualTo(json(text));
    }

    @ParameterizedTest
    @CsvSource({"ff,false", "c080,false", "eda080,false", "e280,false", "f4908080,false", "efbfbd,true", "f48fbfbf,true"
    })
    void theSecondLibraryNeedsUtf8(String hex, boolean isValid) {
        ByteString value = json("{'a':'").concat(ByteString.fromHex(hex)).concat(json("'}"));

        assertThat(Document.isObject(value, FIRST)).isTrue();
        assertThat(Document.isObject(value, SECOND)).isEqualTo(isValid);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'b':{'a':1}, 'a':[{'a':1},{'a':1.0}]}",
                "{'Aa':1, 'BB':2}",
                "{'a': '\\ud83d\\ude00\\ufffd<\\n'}"
            })
    void theLibrariesAgreeOnOtherObjects(String text) {
        assertThat(Document.normalForm(json(text), SECOND))
                .isEqualTo(Document.normalForm(json(text), FIRST))
                .isNotEqualTo(json(text));
    }

    @Test
    void onlyTheFirstLibraryEscapesLineSeparators() {
        ByteString value = json("{'\\u2029':'\\u2028&'}");

        assertThat(Document.normalForm(value, FIRST)).isEqualTo(json("{'\\u2029':'\\u2028\\u0026'}"));
        assertThat(Document.normalForm(value, SECOND)).isEqualTo(json("{'\u2029':'\u2028\\u0026'}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'a':1,'b':2,'a':3,'c':4}       | {'a':1,'b':2}
            {'a':1,'a':2,'b':{'c':1,'c':2}} | {'a':1}
            {'a':{'b':1,'b':2},'c':3}       | {'a':{'b':1}}
            {'a':1,'a':1e999                | {'a':1}
            {'a':1e999,'b':1,'b':2}         | {'a':0}
            {'a':[1,-1e999,2],'b':1}        | {'a':[1,0]}
            {'a':1,'b':'\\ud83d','c':3}     | {'a':1,'b':null}
            {'a':1,'\\ud83d':2,'c':3}       | {'a':1}
            {'a':1} x                       | {'a':1}
            {'a':12x                        | {'a':12}
            {'a':1.                         | {'a':null}
            {'a'                            | {'a':null}
            {'a':1,}                        | {'a':1}
            {'a':[                          | {'a':[null]}
            {'a':[1}                        | {'a':[1,null]}
            {'a':[[],{'b':[]                | {'a':[[],{'b':[]}]}
            {                               | {}
            """)
    void aQuerySeesWhatTheSecondLibraryHasReadBeforeAnError(String value, String fields) {
        assertThat(result(SECOND, value, "['a','b','c']")).isEqualTo(fields);
    }

    @Test
    void theFirstRepeatEndsALargeObject() {
        String many = IntStream.range(0, 100).mapToObj(n -> "'n" + n + "':0,").collect(Collectors.joining());

        assertThat(Document.isObject(json("{" + many + "'a':1}"), SECOND)).isTrue();
        assertThat(result(SECOND, "{" + many + "'a':1,'n50':1,'b':2,'n0':1,'c':3}", "['a','b','c','n50']"))
                .isEqualTo("{'a':1,'n50':0}");
    }

    @Test
    void aValueThatIsTooDeepKeepsItsFields() {
        assertThat(result(SECOND, "{'a':1,'b':" + "[".repeat(20_000), "['a']")).isEqualTo("{'a':1}");
    }

    @Test
    void aNumberOutOfRangeDependsOnTheReleaseOfGo() {
        assertThat(result(FIRST, "{'a':1e999,'b':1}", "['a','b']")).isEqualTo("{'a':null,'b':1}");
        assertThat(result(FIRST_OF_GO_1_27, "{'a':1e999,'b':1}", "['a','b']")).isEqualTo("{'a':0,'b':1}");
    }

    @Test
    void theSecondLibrarySortsOnlyTheOutermostFieldsOfAProjection() {
        String value = "{'a':{'x':1,'y':2,'z':3},'b':4}";

        assertThat(result(FIRST, value, "['b','a.z','a.x']")).isEqualTo("{'a':{'x':1,'z':3},'b':4}");
        assertThat(result(SECOND, value, "['b','a.z','a.x','a.z']")).isEqualTo("{'a':{'z':3,'x':1},'b':4}");
        assertThat(result(SECOND, value, "['a','a.y']")).isEqualTo("{'a':{'x':1,'y':2,'z':3}}");
    }

    @Test
    void theSecondLibraryKeepsTheOrderOfAnOperand() {
        String value = "{'a':{'y':2,'x':1}}";
        String unsorted = "{'selector':{'a':{'$eq':{'y':2,'x':1}}}}";

        assertThat(keys(documents(FIRST, value), unsorted)).containsExactly("k");
        assertThat(keys(documents(SECOND, value), unsorted)).isEmpty();
        assertThat(keys(documents(SECOND, value), "{'selector':{'a':{'$eq':{'x':1,'y':2}}}}"))
                .containsExactly("k");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'selector':{'a':1}} x",
                "{'selector':{'a':2,'a':1}}",
                "{'selector':{},'selector':{}}",
                "{'selector':{'a':{'$ne':'\\ud83d'}}}"
            })
    void theSecondLibraryRefusesSomeQueries(String query) {
        assertThat(keys(documents(FIRST, "{'a':1}"), query)).containsExactly("k");
        assertThatThrownBy(() -> keys(documents(SECOND, "{'a':1}"), query)).hasMessageStartingWith(Query.MALFORMED);
    }
}
