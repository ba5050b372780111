package dev.grapevine.cli.channel;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.cli.Json;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.proto.Printable;
import dev.grapevine.proto.admin.MemberWord;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows whom a node sees. */
@Command(
        name = "peers",
        description = {
            "Show the peers that a node sees.",
            "Who leads is known of the node's own organisation, and not by a plain Fabric peer.",
            "Without --channel only for administrators of its organisation, else for whoever the channel lets ask."
        },
        mixinStandardHelpOptions = true)
public final class PeersCommand implements Runnable {
    private static final String ROW = "%-16s  %-20s  %-28s  %8s%s";
    private static final int PKI_ID_DIGITS = 16;

    @Mixin
    private ConnectionOptions node;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            description = "Only the peers of this channel, with the heights of their chains and who leads.")
    private @Nullable String channel;

    @Override
    public void run() {
        List<SeenPeer> peers = node.ask(connection -> located(ask(connection), connection));
        ObjectNode json = Json.object();
        if (channel != null) {
            json.put("channel", channel);
        }
        ArrayNode array = json.putArray("peers");
        peers.forEach(peer -> array.add(peer.json()));
        node.print(json, table(peers));
    }

    private List<SeenPeer> ask(Connection connection) {
        DiscoveryClient discovery = new DiscoveryClient(connection);
        if (channel == null) {
            return SeenPeer.all(discovery.localPeers());
        }
        List<SeenPeer> peers = SeenPeer.all(discovery.peers(channel));
        return new AdminClient(connection)
                .status(
                        channel,
                        refusal -> node.output()
                                .remark("Who leads is not shown: that is told to readers of " + channel + " only, and "
                                        + node.address() + " says: " + refusal))
                .map(status -> peers.stream().map(peer -> peer.with(status)).toList())
                .orElse(peers);
    }

    /** Service discovery leaves out the addresses that are for the peer's own organisation. */
    private static List<SeenPeer> located(List<SeenPeer> peers, Connection connection) {
        if (peers.stream().noneMatch(peer -> peer.endpoint().isEmpty())) {
            return peers;
        }
        List<MemberWord> members = new AdminClient(connection).members();
        return peers.stream()
                .map(peer -> peer.endpoint().isEmpty() ? peer.at(members) : peer)
                .toList();
    }

    /** PKI-IDs are cut to what tells them apart; JSON has them whole. No column for leaders if the node cannot know any leader. */
    private static String table(List<SeenPeer> peers) {
        boolean leaders = peers.stream().anyMatch(peer -> peer.leader().isPresent());
        StringJoiner rows = new StringJoiner(System.lineSeparator());
        rows.add(ROW.formatted("PKI-ID", "ORGANISATION", "ENDPOINT", "HEIGHT", leaders ? "  LEADER" : ""));
        peers.forEach(peer -> rows.add(ROW.formatted(
                peer.pkiId().substring(0, PKI_ID_DIGITS),
                Printable.of(peer.organisation()),
                Printable.of(peer.whereabouts()),
                peer.heightText(),
                peer.leader().orElse(false) ? "  leader" : "")));
        return rows.toString();
    }
}
