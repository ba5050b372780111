package dev.grapevine.simulation;

import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.discovery.AnchorPeer;
import dev.grapevine.gossipservice.assembly.ReplicationReader;
import dev.grapevine.proto.MspId;
import java.util.List;
import java.util.Locale;

/** Where the peers of a simulation are found. */
final class SimulatedAddresses {
    private static final int PORT = 7051;

    private SimulatedAddresses() {}

    /** The first peer of an organisation is its anchor. */
    static List<AnchorPeer> anchors(MspId organisation) {
        return List.of(new AnchorPeer(organisation, host(organisation, 0), PORT));
    }

    /** The settings of a peer that replicates, and joins through the first of its organisation. */
    static SettingValues settings(MspId organisation, int number) {
        String endpoint = host(organisation, number) + ":" + PORT;
        return ReplicationReader.REPLICATING
                .with(MembershipKeys.ENDPOINT, endpoint)
                .with(MembershipKeys.EXTERNAL_ENDPOINT, endpoint)
                .with(MembershipKeys.BOOTSTRAP, List.of(host(organisation, 0) + ":" + PORT));
    }

    private static String host(MspId organisation, int number) {
        return "peer" + number + "." + organisation.name().toLowerCase(Locale.ROOT);
    }
}
