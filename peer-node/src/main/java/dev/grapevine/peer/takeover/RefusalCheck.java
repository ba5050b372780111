package dev.grapevine.peer.takeover;

import dev.grapevine.base.settings.LedgerKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.ledger.lifecycle.Conditions;
import dev.grapevine.ledger.privatedata.PrivateDataSettings;
import dev.grapevine.migration.takeover.RefusalForecast.Refusal;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.ChannelId;
import java.util.List;
import java.util.Optional;

/** Names the reads of a channel that will fail after a takeover, unless the settings accept incomplete results. */
record RefusalCheck(ChannelId channel, SettingValues settings) {
    List<Finding> run(List<Refusal> refusals) {
        return refusals.stream().flatMap(refusal -> judge(refusal).stream()).toList();
    }

    private Optional<Finding> judge(Refusal refusal) {
        Finding obstacle = Finding.wrong(refusal.reads(), refusal.key(), refusal.remedy());
        if (refusal.collection().isPresent()) {
            return PrivateDataSettings.covers(
                            settings.get(PrivateDataKeys.ACCEPT_LOSS),
                            channel,
                            refusal.collection().get())
                    ? Optional.empty()
                    : Optional.of(obstacle);
        }
        List<String> accepted = settings.get(LedgerKeys.ACCEPT_INCOMPLETE_HISTORY);
        if (!settings.get(LedgerKeys.ENABLE_HISTORY_DATABASE) || accepted.contains(Conditions.ALL_CHAINCODES)) {
            return Optional.empty();
        }
        // An operator who has listed some chaincodes has decided about the others too.
        return Optional.of(
                accepted.isEmpty()
                        ? obstacle
                        : Finding.note(
                                "except in " + String.join(", ", accepted) + ", " + refusal.reads(),
                                refusal.key(),
                                refusal.remedy()));
    }
}
