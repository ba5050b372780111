package dev.grapevine.migration.takeover;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnappyTest {
    @Test
    void aCopyMayOverlapItsOwnOutput() throws IOException {
        assertThat(unpack("07 046162 0502")).asString().isEqualTo("abababa");
    }

    @Test
    void theDensestInputIsAccepted() throws IOException {
        assertThat(unpack("81f403 0061" + "fe0100".repeat(1000))).asString().isEqualTo("a".repeat(64_001));
    }

    @Test
    void aCopyMayReachBackSixtyFourKibibytes() throws IOException {
        assertThat(unpack("818004 f4feff 62" + "61".repeat(65_534) + "06ffff"))
                .asString()
                .hasSize(65_537)
                .endsWith("aba");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a size of 2 GiB, ffffffff07 0061",
        "a negative size, ffffffff0f 0061",
        "too little output, 03 046162",
        "too much output, 01 046162",
        "a copy from before the start, 07 046162 0503",
        "a copy from the distance zero, 07 046162 0500",
        "a copy from a negative distance, 04 046162 03ffffffff 0061",
        "a literal of 2 GiB, 07 fcf0ffff7f 61"
    })
    void damagedInputIsRefused(String damage, String packed) {
        assertThatIOException().as(damage).isThrownBy(() -> unpack(packed));
    }

    private static byte[] unpack(String hex) throws IOException {
        return LevelDbTable.decompress(HexFormat.of().parseHex(hex.replace(" ", "")));
    }
}
