package dev.grapevine.replication.page;

import dev.grapevine.proto.admin.BlockSupply;
import dev.grapevine.proto.admin.ListedPeer;
import java.math.BigInteger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** The JSON fields of a listed peer that {@code grapevine peers} and {@code /network} have in common. */
public final class PeerFields {
    private PeerFields() {}

    /** Returns strings, numbers and booleans by their names. */
    public static Map<String, Object> of(ListedPeer peer) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", peer.getName());
        fields.put("organisation", peer.getOrganisation());
        fields.put("extended", peer.getExtended());
        fields.put("state", peer.getState().name());
        if (peer.getState() == ListedPeer.State.GONE) {
            fields.put("reason", peer.getReason());
        }
        if (!peer.getZone().isEmpty()) {
            fields.put("zone", peer.getZone());
        }
        if (peer.getBlocksOnly()) {
            fields.put("blocks_only", true);
        }
        if (peer.hasSince()) {
            fields.put("since", Instant.ofEpochSecond(peer.getSince()).toString());
        }
        if (peer.hasHeight()) {
            fields.put("height", new BigInteger(Long.toUnsignedString(peer.getHeight())));
        }
        if (peer.hasLag()) {
            fields.put("lag", new BigInteger(Long.toUnsignedString(peer.getLag())));
        }
        if (peer.hasSupply()) {
            BlockSupply supply = peer.getSupply();
            fields.put("role", label(supply.getRole()));
            fields.put("source", label(supply.getSource()));
            fields.put("orderer", label(supply.getOrderer()));
            fields.put("supplier", supply.getSupplier());
            if (!supply.getDuty().isEmpty()) {
                fields.put("duty", supply.getDuty());
                fields.put("explanation", supply.getExplanation());
            }
        }
        return fields;
    }

    /** Turns {@code ROLE_STAND_IN} into {@code stand-in}. */
    private static String label(Enum<?> value) {
        return value.name()
                .substring(value.name().indexOf('_') + 1)
                .replace('_', '-')
                .toLowerCase(Locale.ROOT);
    }
}
