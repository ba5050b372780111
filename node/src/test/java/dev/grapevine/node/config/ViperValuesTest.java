package dev.grapevine.node.config;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.yaml.YamlText;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

class ViperValuesTest {
    /** Three differences are intended: booleans have any letter case, they are no numbers, and a quoted number in a file is a number. */
    @ParameterizedTest
    @CsvFileSource(files = "../testing/test-data/go-peer/viper.txt", delimiter = '|', quoteCharacter = '`')
    void readsWhatTheViperOfAGoPeerReads(String typed, String source, long number, long nanos, boolean flag) {
        boolean inFile = source.equals("file");
        String text = inFile ? String.valueOf(YamlText.parse(typed)) : typed;

        if (!typed.equals("True")) {
            assertThat(ViperValues.number(text, inFile).orElse(0L)).isEqualTo(number);
        }
        assertThat(Math.max(
                        0,
                        ViperValues.duration(text, inFile)
                                .map(Duration::toNanos)
                                .orElse(0L)))
                .isEqualTo(Math.max(0, nanos));
        if (!typed.equals("tRuE") && !typed.equals("\"7\"")) {
            assertThat(ViperValues.flag(text, inFile).orElse(false)).isEqualTo(flag);
        }
    }
}
