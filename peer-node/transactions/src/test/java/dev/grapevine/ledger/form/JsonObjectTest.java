package dev.grapevine.ledger.form;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonObjectTest {
    private static Optional<List<String>> names(String text) {
        return JsonObject.read(ByteString.copyFromUtf8(text)).map(members -> List.copyOf(members.keySet()));
    }

    @Test
    void tellsTheMembersOfAnObject() {
        assertThat(names(" { \"a\" : 1 , \"b\\u0063\" : { \"inner\" : [ true , null ] } } "))
                .contains(List.of("a", "bc"));
        assertThat(names("{\"_\\ud800\": 1}")).contains(List.of("_\ufffd"));
        assertThat(names("{}")).contains(List.of());
        assertThat(names("null")).contains(List.of());
        assertThat(JsonObject.read(ByteString.copyFromUtf8("{\"a\":[1, 2]}")).orElseThrow())
                .containsEntry("a", ByteString.copyFromUtf8("[1, 2]"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "1",
                "true",
                "\"text\"",
                "[{}]",
                "{",
                "}",
                "{}}",
                "{} {}",
                "{\"a\"}",
                "{\"a\":}",
                "{\"a\":1,}",
                "{a:1}",
                "{'a':1}",
                "{\"a\":01}",
                "{\"a\":1.}",
                "{\"a\":.5}",
                "{\"a\":+1}",
                "{\"a\":1e999}",
                "{\"a\":NaN}",
                "{\"a\":tru}",
                "{\"a\":\"\t\"}",
                "{\"a\":\"\\x\"}",
                "{\"a\":\"\\u00g0\"}",
                "{\"a\":[1,]}",
                "{\"a\":[1}",
                "{\"a\":{\"b\"]}",
                "nul"
            })
    void findsNoObjectWhereGoFindsNone(String text) {
        assertThat(names(text)).isEmpty();
    }

    @Test
    void readsAsDeepAsGoDoes() {
        assertThat(names("{\"a\":" + "[".repeat(9_999) + "]".repeat(9_999) + "}"))
                .isPresent();
        assertThat(names("{\"a\":" + "[".repeat(10_000) + "]".repeat(10_000) + "}"))
                .isEmpty();
    }

    @Test
    void answersAnyBytes() {
        forAll(inputs -> {
            byte[] bytes = inputs.bytes();
            assertThat(JsonObject.read(ByteString.copyFrom(bytes))).isNotNull();
        });
    }
}
