package dev.grapevine.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class InputsTest {
    @Test
    void aFailureNamesTheSeedTheInputsAndTheCause() {
        Inputs.Property property = inputs -> {
            int number = inputs.integer(3, 9);
            List<Integer> list = inputs.list(0, 2, () -> inputs.integer(7, 7));
            if (!list.isEmpty()) {
                throw new IOException("broken by " + number);
            }
        };

        assertThatThrownBy(() -> Inputs.forAll(10, new Properties(), property))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("-Dproperty.seed=1 ", "[9, [7, 7]]", "broken by 9")
                .hasCauseInstanceOf(IOException.class);
    }

    @Test
    void theOptionsRepeatOneSeedOrRunOthers() {
        List<String> all = draw(Map.of(), Inputs::text);

        assertThat(all).hasSize(300).isEqualTo(draw(Map.of(), Inputs::text));
        assertThat(draw(Map.of("property.seed", "17"), Inputs::text)).containsExactly(all.get(17));
        assertThat(draw(Map.of("property.seed", "290", "property.tries", "20"), Inputs::text))
                .hasSize(20)
                .startsWith(all.get(290), all.get(291));
        assertThatThrownBy(() -> draw(Map.of("property.tries", "0"), Inputs::text))
                .hasMessageStartingWith("property.tries");
    }

    @Test
    void numbersStayInTheirRangeAndIncludeItsEdgeCases() {
        assertThat(draw(Map.of(), Inputs::longValue)).contains(Long.MIN_VALUE, -1L, 0L, 1L, Long.MAX_VALUE);
        assertThat(draw(Map.of(), inputs -> inputs.integer(5, 100_000)))
                .contains(5, 6, 99_999, 100_000)
                .allMatch(number -> number >= 5 && number <= 100_000);
    }

    @Test
    void sizesStayInTheirRangeAndIncludeItsBounds() {
        assertThat(draw(Map.of(), inputs -> inputs.bytes().length))
                .contains(0, 1, 255)
                .allMatch(size -> size <= 255);
        assertThat(draw(Map.of(), inputs -> inputs.set(1, 60, inputs::longValue).size()))
                .contains(1, 60)
                .allMatch(size -> size >= 1 && size <= 60);
    }

    @Test
    void textsIncludeTheEmptyOneAndSpecialCharacters() {
        List<String> texts = draw(Map.of(), Inputs::text);

        assertThat(texts.get(0)).isEmpty();
        assertThat(texts.get(1)).hasSize(255);
        assertThat(String.join("", texts)).contains("\0", "\n", " ", "\\", "\ufffd");
    }

    private static <T> List<T> draw(Map<String, String> options, Function<Inputs, T> generator) {
        Properties properties = new Properties();
        options.forEach(properties::setProperty);
        List<T> values = new ArrayList<>();
        Inputs.forAll(300, properties, inputs -> values.add(generator.apply(inputs)));
        return values;
    }
}
