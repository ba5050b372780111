package dev.grapevine.gossipservice.assembly;

import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.settings.ElectionKeys;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.PrivateDataKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.settings.StateTransferKeys;
import dev.grapevine.election.ElectionConfig;
import dev.grapevine.node.config.Addresses;
import dev.grapevine.node.config.MemberReader;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.config.Settings;
import dev.grapevine.state.deliver.DeliverConfig;
import java.util.Optional;

/** Reads the keys of a node with channels, and checks the rules of gossip and replication. */
public final class ReplicationReader {
    /** The defaults of a node that has no file. */
    public static final SettingValues REPLICATING =
            SettingValues.DEFAULTS.with(ElectionKeys.USE_LEADER_ELECTION, true).with(StateTransferKeys.ENABLED, true);

    private ReplicationReader() {}

    /** Returns the values of all keys, with the advertised address as {@code peer.gossip.endpoint} unless that is set. */
    public static SettingValues read(Settings settings) {
        MemberSettings member = MemberReader.read(settings, Addresses.advertised(settings));
        settings.replace(DeliveryKeys.ADDRESS_OVERRIDES, Optional.of(new DeliveryReader(settings).overrides()));
        SettingValues values =
                settings.values().with(MembershipKeys.ENDPOINT, member.values().get(MembershipKeys.ENDPOINT));
        settings.checked(() -> new ElectionConfig(values), () -> new ElectionConfig(SettingValues.DEFAULTS));
        settings.checked(() -> new DeliverConfig(values), () -> new DeliverConfig(SettingValues.DEFAULTS));
        for (String entry : values.get(PrivateDataKeys.ACCEPT_LOSS)) {
            if (!entry.matches("([\\w.-]+|\\*)(/([\\w.-]+|\\*)){2}")) {
                settings.fault(
                        PrivateDataKeys.ACCEPT_LOSS, entry, "it must list collections as CHANNEL/CHAINCODE/COLLECTION");
            }
        }
        return values;
    }
}
