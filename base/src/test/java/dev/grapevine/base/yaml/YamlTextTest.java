package dev.grapevine.base.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.nio.charset.Charset;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class YamlTextTest {
    private static final String TEXT = "peer:\n  id: Zürich\n  port: 0123\n";
    private static final Map<String, Map<String, String>> MEANT =
            Map.of("peer", Map.of("id", "Zürich", "port", "0123"));

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void readsEveryFormInWhichEditorsSaveUnicode(String charset) {
        ByteString saved = ByteString.copyFrom("\ufeff" + TEXT, Charset.forName(charset));

        assertThat(YamlText.parse(saved)).isEqualTo(MEANT);
    }

    @ParameterizedTest
    @CsvSource({"'\n', '\r\n'", "'\n', '\r'", "'  ', '\u00a0 '", "': ', ':\u00a0'", "'\n', '\u200b\n'", "'\n', '  \n\n'"
    })
    void readsOtherLineEndsAndBlanks(String usual, String other) {
        assertThat(YamlText.parse(TEXT.replace(usual, other))).isEqualTo(MEANT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ISO-8859-1", "windows-1252", "IBM850"})
    void namesTheLineThatIsInAnotherCodePage(String charset) {
        ByteString saved = ByteString.copyFrom(TEXT.getBytes(Charset.forName(charset)));

        assertThatThrownBy(() -> YamlText.parse(saved))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("has bytes in line 2 that are not valid UTF-8; save it as UTF-8");
    }

    @Test
    void refusesAKeyThatIsThereTwice() {
        assertThatThrownBy(() -> YamlText.parse("a: 1\na: 2")).hasMessageContaining("duplicate key");
    }
}
