package dev.grapevine.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.proto.extension.MemberProperties;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ZoneLabelTest {
    private static final ByteString OPAQUE = ByteString.copyFromUtf8("version 7");

    private static ByteString property(String name, String value) {
        return MemberProperties.newBuilder().putProperties(name, value).build().toByteString();
    }

    @Test
    void theKeyJoinsThePropertiesUnlessTheyNameAZone() throws IOException {
        assertThat(MemberProperties.parseFrom(ZoneLabel.addTo(property("role", "web"), "east"))
                        .getPropertiesMap())
                .isEqualTo(Map.of("role", "web", "zone", "east"));
        assertThat(ZoneLabel.in(ZoneLabel.addTo(property("zone", "west"), "east")))
                .isEqualTo("west");
    }

    @Test
    void otherMetadataIsNeverAltered() {
        assertThat((Object) ZoneLabel.addTo(OPAQUE, "")).isSameAs(OPAQUE);
        assertThat(ZoneLabel.in(OPAQUE)).isEmpty();
        assertThatThrownBy(() -> ZoneLabel.addTo(OPAQUE, "east")).hasMessageStartingWith("peer.gossip.zone is set");
    }

    @Test
    void aNameThatOnlyLooksLikeAnotherIsRefused() {
        assertThatThrownBy(() -> DiscoveryConfig.of(SettingValues.DEFAULTS
                        .with(MembershipKeys.ENDPOINT, "peer:7051")
                        .with(MembershipKeys.ZONE, "east ")))
                .hasMessageStartingWith("peer.gossip.zone is 'east '");
    }
}
