package dev.grapevine.gossipservice.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.gossipservice.replication.ZoneEntrance.Contender;
import dev.grapevine.proto.PkiId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneEntranceTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # the entrance,                      the other peer
            2 reliable supplies,                 1 supplies sound external
            2 supplies,                          1 sound external
            2 sound,                             1 external
            2 external,                          1
            1 reliable supplies sound external,  2 reliable supplies sound external
            1,                                   2
            """)
    void eachCriterionOutweighsAllLaterOnes(String entrance, String other) {
        assertThat(Contender.BEST_FIRST.compare(contender(entrance), contender(other)))
                .isNegative();
    }

    /** Reads a digit for the PKI-ID, followed by the peer's qualities. */
    private static Contender contender(String text) {
        return new Contender(
                new PkiId(ByteString.copyFromUtf8(text.substring(0, 1).repeat(32))),
                text.contains("reliable"),
                text.contains("supplies"),
                text.contains("sound"),
                text.contains("external"));
    }
}
