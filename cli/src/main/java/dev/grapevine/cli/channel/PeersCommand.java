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
            "List the peers that a peer sees.",
            "Only a Grapevine peer reports a leader, and only for its own organisation.",
            "Without --channel, only administrators of its organisation may ask; otherwise the"
                    + " channel's policies decide."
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
            description = "List only this channel's peers, with their heights and the leader.")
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
                                .remark("The leader is not shown, because only readers of " + channel
                                        + " may ask for it. " + node.address() + " says: " + refusal))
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
