package dev.grapevine.cli.chaincode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.GatewayClient;
import dev.grapevine.cli.console.WrongUsage;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class CallOptionsTest {
    private static GatewayClient.Call call(String... words) {
        String[] arguments =
                Stream.concat(Stream.of("-n", "shop"), Stream.of(words)).toArray(String[]::new);
        return CommandLine.populateCommand(new CallOptions(), arguments).call(false);
    }

    private static List<String> arguments(String... words) {
        return call(words).input().getArgsList().stream()
                .map(ByteString::toStringUtf8)
                .toList();
    }

    @Test
    void takesFabricsJson() {
        assertThat(arguments("{\"Args\":[\"put\",\"a\"]}")).containsExactly("put", "a");
        assertThat(arguments("{\"function\":\"put\",\"args\":[\"a\",\"\"]}")).containsExactly("put", "a", "");
        assertThat(arguments("put", "{\"Args\":[]}")).containsExactly("put", "{\"Args\":[]}");
    }

    @Test
    void unescapesCompositeKeysAndNothingElse() {
        assertThat(arguments("page", "\\u0000a\\u003cb\\u0000")).containsExactly("page", "\0a<b\0");
        assertThat(arguments("put", "C:\\ubeef", "{\"key\":\"\\u0000a\"}"))
                .containsExactly("put", "C:\\ubeef", "{\"key\":\"\\u0000a\"}");
    }

    @Test
    void takesTransientDataInBothForms() {
        assertThat(call("put", "--transient", "a=b=c", "--transient", "{\"price\":\"/w==\"}")
                        .transientData())
                .isEqualTo(Map.of("a", ByteString.copyFromUtf8("b=c"), "price", ByteString.fromHex("ff")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    {"Args":["put",5]} | a=b | element 2 of "Args" must be a string, not 5
    {Args:[put]} | a=b | was expecting double-quote to start field name
    {"Function":"put","Arg":["a"]} | a=b | must have the keys "Args" or "Function" and no others
    put | {"price":"seven"} | "price" is not base64
    put | price | --transient needs KEY=VALUE
    """)
    void namesAMistake(String word, String transientData, String error) {
        assertThatThrownBy(() -> call(word, "--transient", transientData))
                .isInstanceOf(WrongUsage.class)
                .hasMessageContaining(error);
    }
}
