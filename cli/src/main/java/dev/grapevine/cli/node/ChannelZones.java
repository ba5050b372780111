package dev.grapevine.cli.node;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.replication.page.PeerLists;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The zones of a running peer's organisation in one channel, as {@code grapevine doctor} reports them.
 *
 * @param self the peer's PKI-ID in hexadecimal
 */
record ChannelZones(String channel, String self, PeerList listed) {
    /** Names the peer's zone, if zones are in effect. */
    Optional<String> own() {
        return thisPeer()
                .filter(peer -> hasLabels() && !areIgnored())
                .map(peer -> peer.getZone().isEmpty() ? "the unlabelled zone" : "zone " + Printable.of(peer.getZone()));
    }

    List<Finding> findings() {
        if (!hasLabels()) {
            return List.of();
        }
        String key = MembershipKeys.ZONE.toString();
        String zones = sizes().entrySet().stream()
                .map(zone -> (zone.getKey().isEmpty() ? "no label" : Printable.of(zone.getKey())) + " ("
                        + zone.getValue() + (zone.getValue() == 1 ? " peer)" : " peers)"))
                .collect(Collectors.joining(", "));
        List<Finding> findings = new ArrayList<>();
        findings.add(
                areIgnored()
                        ? Finding.note(
                                "channel " + channel + " has zones that are not in effect: " + zones,
                                key,
                                PeerLists.NO_ZONE_COUNTS)
                        : Finding.good("channel " + channel + " has the zones " + zones));
        sizes().keySet().stream()
                .collect(Collectors.groupingBy(
                        label -> label.toLowerCase(Locale.ROOT),
                        TreeMap::new,
                        Collectors.mapping(Printable::of, Collectors.toList())))
                .values()
                .stream()
                .filter(spellings -> spellings.size() > 1)
                .forEach(spellings -> findings.add(Finding.note(
                        "channel " + channel + " has zones whose labels differ only in case: "
                                + String.join(", ", spellings),
                        key,
                        "Each spelling is a zone with a leader of its own. If they are one site, give its peers the same "
                                + key + ".")));
        return findings;
    }

    private Optional<ListedPeer> thisPeer() {
        return listed.getPeersList().stream()
                .filter(peer -> peer.getPkiId().equals(self))
                .findFirst();
    }

    private boolean areIgnored() {
        return thisPeer()
                .filter(peer -> peer.getSupply().getExplanation().contains("No zone counts"))
                .isPresent();
    }

    private boolean hasLabels() {
        return sizes().keySet().stream().anyMatch(label -> !label.isEmpty());
    }

    /** Counts the organisation's live peers by their labels. A Go peer belongs to every zone, and is left out. */
    private Map<String, Long> sizes() {
        Optional<String> organisation = thisPeer().map(ListedPeer::getOrganisation);
        return listed.getPeersList().stream()
                .filter(peer -> organisation.equals(Optional.of(peer.getOrganisation())))
                .filter(peer -> peer.getState() != ListedPeer.State.GONE)
                .filter(peer -> peer.getExtended() || !peer.getZone().isEmpty())
                .collect(Collectors.groupingBy(ListedPeer::getZone, TreeMap::new, Collectors.counting()));
    }
}
