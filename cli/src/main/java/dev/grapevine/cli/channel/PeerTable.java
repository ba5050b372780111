package dev.grapevine.cli.channel;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.admin.BlockSupply.Role;
import dev.grapevine.proto.admin.BlockSupply.Source;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.replication.page.PeerFields;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** Renders a Grapevine peer's list of peers. */
record PeerTable(List<ListedPeer> peers) {
    private static final String ABSENT = "-";

    /** The array {@code peers} has the members and the order that service discovery gives it, so the offline peers stand apart. */
    ObjectNode addTo(ObjectNode json) {
        ArrayNode live = json.putArray("peers");
        ArrayNode gone = json.putArray("gone");
        peers.stream()
                .sorted(Comparator.comparing(ListedPeer::getOrganisation)
                        .thenComparing(ListedPeer::getExternalEndpoint)
                        .thenComparing(ListedPeer::getPkiId))
                .forEach(peer -> (isGone(peer) ? gone : live).add(json(peer)));
        return json;
    }

    private static ObjectNode json(ListedPeer peer) {
        ObjectNode json = Json.object().put("pki_id", peer.getPkiId()).put("endpoint", endpoint(peer));
        if (peer.hasSupply()) {
            json.put("leader", peer.getSupply().getRole() == Role.ROLE_LEADER);
        }
        return json.setAll((ObjectNode) Json.of(PeerFields.of(peer)));
    }

    String text() {
        return render(!hasHeights());
    }

    /** Says why the peer that was asked pulls blocks or not; empty if it does not tell. */
    String explanation() {
        return peers.stream()
                .filter(peer -> !peer.getSupply().getExplanation().isEmpty())
                .map(peer ->
                        Printable.of(peer.getName() + ": " + peer.getSupply().getExplanation()))
                .findFirst()
                .orElse("");
    }

    /** Renders all peers, and appends a channel's columns. A peer outside that channel keeps its row. */
    String textWith(List<ListedPeer> ofChannel) {
        Map<String, ListedPeer> byId = new HashMap<>();
        ofChannel.forEach(peer -> byId.put(peer.getPkiId(), peer));
        return new PeerTable(peers.stream()
                        .map(peer -> byId.getOrDefault(peer.getPkiId(), peer))
                        .toList())
                .render(true);
    }

    private boolean hasHeights() {
        return peers.stream().anyMatch(ListedPeer::hasHeight);
    }

    private String render(boolean withId) {
        List<String> header = new ArrayList<>(List.of("NAME", "ORGANISATION", "ENDPOINT", "STATE"));
        boolean inChannel = hasHeights();
        if (withId) {
            header.add("PKI-ID");
        }
        if (inChannel) {
            header.addAll(List.of("HEIGHT", "LAG", "ROLE", "BLOCKS FROM", "ORDERER"));
        }
        List<List<String>> rows = new ArrayList<>();
        rows.add(header);
        peers.forEach(peer -> rows.add(new ArrayList<>(cells(peer, withId, inChannel))));
        if (peers.stream().anyMatch(peer -> !peer.getZone().isEmpty())) {
            header.add("ZONE");
            for (int place = 0; place < peers.size(); place++) {
                String zone = peers.get(place).getZone();
                rows.get(place + 1).add(zone.isEmpty() ? ABSENT : Printable.of(zone));
            }
        }
        StringJoiner lines = aligned(rows);
        peers.stream()
                .filter(ListedPeer::getBlocksOnly)
                .forEach(peer -> lines.add(Printable.of(peer.getName())
                        + " is a gossip service: it replicates blocks, but validates nothing and serves no clients."));
        peers.stream().filter(PeerTable::isGone).map(PeerTable::departure).forEach(lines::add);
        return lines.toString();
    }

    /** An offline peer has no endpoint here, because scripts search the text for it to learn whether the peer is up. */
    private List<String> cells(ListedPeer peer, boolean withId, boolean inChannel) {
        List<String> cells = new ArrayList<>(List.of(peer.getName(), peer.getOrganisation()));
        cells.addAll(
                isGone(peer)
                        ? List.of(ABSENT, "offline")
                        : List.of(endpoint(peer), peer.getState().name().toLowerCase(Locale.ROOT)));
        if (withId) {
            cells.add(peer.getPkiId().substring(0, PeersCommand.PKI_ID_DIGITS));
        }
        if (inChannel) {
            Map<String, Object> fields = new HashMap<>(PeerFields.of(peer));
            if (peer.getSupply().getSource() == Source.SOURCE_PEERS) {
                fields.put("source", suppliers(peer.getZone()));
            }
            for (String name : List.of("height", "lag", "role", "source", "orderer")) {
                cells.add(fields.getOrDefault(name, ABSENT).toString());
            }
        }
        return cells.stream().map(Printable::of).toList();
    }

    private String suppliers(String zone) {
        List<ListedPeer> all =
                peers.stream().filter(peer -> peer.getSupply().getSupplier()).toList();
        List<ListedPeer> near =
                all.stream().filter(peer -> peer.getZone().equals(zone)).toList();
        List<ListedPeer> used = near.isEmpty() ? all : near;
        return used.size() == 1 ? used.get(0).getName() : used.size() + " peers";
    }

    private static String departure(ListedPeer peer) {
        String when = peer.hasSince() ? " went offline at " + Instant.ofEpochSecond(peer.getSince()) : " is offline";
        return Printable.of(peer.getName() + when + ": " + peer.getReason() + ".");
    }

    private static StringJoiner aligned(List<List<String>> rows) {
        int[] widths = new int[rows.get(0).size()];
        for (List<String> row : rows) {
            Arrays.setAll(
                    widths, column -> Math.max(widths[column], row.get(column).length()));
        }
        StringJoiner lines = new StringJoiner("\n");
        for (List<String> row : rows) {
            StringJoiner line = new StringJoiner("  ");
            for (int column = 0; column < widths.length; column++) {
                line.add(row.get(column)
                        + " ".repeat(widths[column] - row.get(column).length()));
            }
            lines.add(line.toString().stripTrailing());
        }
        return lines;
    }

    private static String endpoint(ListedPeer peer) {
        return peer.getExternalEndpoint().isEmpty() ? peer.getInternalEndpoint() : peer.getExternalEndpoint();
    }

    private static boolean isGone(ListedPeer peer) {
        return peer.getState() == ListedPeer.State.GONE;
    }
}
