package dev.grapevine.channel.spread;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandingTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # most have it, the taker may have it, handing, offered first, sparse route
            false,          false,                 SEND,    false,         false
            false,          true,                  OFFER,   true,          false
            true,           false,                 SPARSE,  true,          true
            true,           true,                  SPARSE,  true,          true
            """)
    void aBlockIsSentUnaskedOnlyToPeersThatLackIt(
            boolean mostHaveIt, boolean mayHaveIt, Handing handing, boolean offersFirst, boolean isSparse) {
        assertThat(Handing.of(mostHaveIt, mayHaveIt)).isEqualTo(handing);
        assertThat(handing.offersFirst()).isEqualTo(offersFirst);
        assertThat(handing.isSparse()).isEqualTo(isSparse);
    }
}
