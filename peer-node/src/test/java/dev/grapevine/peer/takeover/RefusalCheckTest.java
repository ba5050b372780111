package dev.grapevine.peer.takeover;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.migration.takeover.RefusalForecast;
import dev.grapevine.migration.takeover.RefusalForecast.Refusal;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RefusalCheckTest {
    private static final ChannelId LAB = new ChannelId("lab");
    private static final SettingValues DEFAULTS = SettingValues.DEFAULTS;

    private static List<Boolean> obstacles(Refusal refusal, SettingValues settings) {
        return new RefusalCheck(LAB, settings)
                .run(List.of(refusal)).stream().map(Finding::isWrong).toList();
    }

    @Test
    void missingDataIsAnObstacleUnlessTheLossOfItsCollectionIsAccepted() {
        Refusal prices = new Refusal(
                Optional.of(new Space(copyFromUtf8("shop"), copyFromUtf8("prices"))), "reads", "key", "remedy");

        assertThat(obstacles(prices, DEFAULTS.with(PrivateDataKeys.ACCEPT_LOSS, List.of("lab/shop/other"))))
                .containsExactly(true);
        assertThat(obstacles(prices, DEFAULTS.with(PrivateDataKeys.ACCEPT_LOSS, List.of("lab/shop/*"))))
                .isEmpty();
    }

    @Test
    void aHistoryThatBeginsWithASnapshotIsAnObstacleUntilTheOperatorHasDecided() {
        Refusal history = RefusalForecast.ofHistory(LAB);

        assertThat(obstacles(history, DEFAULTS)).containsExactly(true);
        assertThat(obstacles(history, DEFAULTS.with(LedgerKeys.ACCEPT_INCOMPLETE_HISTORY, List.of("shop"))))
                .containsExactly(false);
        assertThat(obstacles(history, DEFAULTS.with(LedgerKeys.ACCEPT_INCOMPLETE_HISTORY, List.of("*"))))
                .isEmpty();
        assertThat(obstacles(history, DEFAULTS.with(LedgerKeys.ENABLE_HISTORY_DATABASE, false)))
                .isEmpty();
    }
}
