package dev.grapevine.base.cache;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LabelLimitTest {
    private final LabelLimit limit = new LabelLimit();

    @Test
    void valuesThatAreTooLongOrTooManyShareALabel() {
        assertThat(limit.label("lab", "x".repeat(LabelLimit.MAX_LENGTH + 1))).isEqualTo("(other)");
        for (int number = 0; number < LabelLimit.MAX_VALUES; number++) {
            assertThat(limit.label("lab", "name" + number)).isEqualTo("name" + number);
        }

        assertThat(limit.label("lab", "late")).isEqualTo("(other)");
        assertThat(limit.label("lab", "name0")).isEqualTo("name0");
    }
}
