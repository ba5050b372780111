package dev.grapevine.cli.console;

import static dev.grapevine.base.Inputs.forAll;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class KeyTextTest {
    @Test
    void aCompositeKeyCanBeReadAndTyped() {
        String key = "\0color~name\0blue\0a1\0";

        assertThat(KeyText.of(key)).isEqualTo("\\u0000color~name\\u0000blue\\u0000a1\\u0000");
        assertThat(KeyText.of("C:\\temp\\büro")).isEqualTo("C:\\temp\\büro");
        assertThat(KeyText.of("\\u0041")).isEqualTo("\\u005cu0041");
        assertThat(new KeyText().convert(KeyText.of("\uFFFD"))).isEqualTo("\uFFFD");
    }

    @Test
    void whatIsShownIsWhatWasMeant() {
        forAll(inputs -> {
            String key = inputs.text();
            assertThat(KeyText.of(key)).doesNotContain("\n", "\t", "\0");
            assertThat(new KeyText().convert(KeyText.of(key))).isEqualTo(key);
        });
    }
}
