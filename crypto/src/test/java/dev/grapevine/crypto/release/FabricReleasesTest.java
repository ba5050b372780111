package dev.grapevine.crypto.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.grapevine.proto.ChannelId;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FabricReleasesTest {
    private static final ChannelId TRADE = new ChannelId("trade");
    private static final ChannelId OTHER = new ChannelId("other");

    @Test
    void aChannelsOwnReleaseComesBeforeThePeers() {
        FabricReleases releases = FabricReleases.parse(List.of("trade = v2.5.17", "3.1.6"));

        assertThat(releases.named(TRADE)).contains(FabricRules.V2_5_17);
        assertThat(releases.named(OTHER)).contains(FabricRules.V3_1_6);
    }

    @Test
    void aChannelWithoutAReleaseIsReadUnderTheOriginalRules() {
        FabricReleases releases = FabricReleases.parse(List.of("trade=3.1.6"));

        assertThat(releases.named(OTHER)).isEmpty();
        assertThat(releases.rules(OTHER)).isEqualTo(FabricRules.V3_1_5);
    }

    @Test
    void eachUnknownReleaseHasOneWarning() {
        assertThat(FabricReleases.parse(List.of("9.0.0", "trade=9.0.0", "other=3.1.6"))
                        .warnings())
                .singleElement()
                .asString()
                .startsWith("Fabric 9.0.0 is newer");
    }

    @ParameterizedTest
    @CsvSource({
        "3.1.5 3.1.6, both 3.1.5 and 3.1.6 are named for all channels",
        "a=3.1.5 a=3.1.6, both 3.1.5 and 3.1.6 are named for channel a",
        "Trade=3.1.6, is no channel name",
        "trade=, is no release of Fabric"
    })
    void ambiguousOrMalformedEntriesAreRefused(String entries, String error) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> FabricReleases.parse(List.of(entries.split(" ", -1))))
                .withMessageContaining(error);
    }
}
