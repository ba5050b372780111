package dev.grapevine.channel.spread;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.channel.spread.FetchStage.Step;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FetchStageTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            # stage,   silent links, a busy link, behind our data, the source's offer, another offer
            ANNOUNCED, ASK_ANOTHER,  WAIT,        ASK_ANOTHER,     true,               true
            DEFERRED,  ASK_SOURCE,   ASK_SOURCE,  ASK_SOURCE,      true,               true
            PROMISED,  ASK_ANOTHER,  WAIT,        WAIT,            true,               false
            REQUESTED, ASK_ANOTHER,  WAIT,        WAIT,            true,               false
            VERIFYING, ASK_ANOTHER,  ASK_ANOTHER, ASK_ANOTHER,     false,              false
            REFUSED,   ASK_ANOTHER,  ASK_ANOTHER, ASK_ANOTHER,     true,               true
            """)
    void eachStageReactsToItsTimerAndToOffers(
            FetchStage stage, Step silent, Step busy, Step behind, boolean ofSource, boolean ofAnother) {
        assertThat(List.of(stage.whenDue(false, false), stage.whenDue(true, false), stage.whenDue(false, true)))
                .containsExactly(silent, busy, behind);
        assertThat(List.of(stage.takesOffer(true), stage.takesOffer(false))).containsExactly(ofSource, ofAnother);
    }
}
