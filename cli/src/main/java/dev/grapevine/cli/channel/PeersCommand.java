package dev.grapevine.cli.channel;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.grapevine.base.Printable;
import dev.grapevine.cli.client.AdminClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.ConnectionOptions;
import dev.grapevine.cli.client.DiscoveryClient;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Json;
import dev.grapevine.proto.admin.ListedPeer;
import dev.grapevine.proto.admin.PeerList;
import dev.grapevine.proto.admin.PeerQuery;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows whom a node sees. */
@Command(
        name = "peers",
        description = {
            "List the peers that a peer sees.",
            "To callers from its own organisation, a Grapevine peer also shows the offline peers, and where each of the"
                    + " organisation's peers gets its blocks.",
            "With --channel, the channel's policies decide who may run this command. Without --channel, only"
                    + " administrators of the peer's organisation may run it."
        },
        mixinStandardHelpOptions = true)
public final class PeersCommand implements Runnable {
    private static final String ROW = "%-16s  %-20s  %-28s  %8s%s";
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(3);
    static final int PKI_ID_DIGITS = 16;

    @Spec
    private CommandSpec spec;

    @Mixin
    private ConnectionOptions node;

    @Option(
            names = {"-c", "--channel"},
            paramLabel = "NAME",
            defaultValue = "${env:GRAPEVINE_CHANNEL:-}",
            description =
                    "List only this channel's peers, with their heights and roles. An empty name lists all peers (GRAPEVINE_CHANNEL).")
    private String channel = "";

    @Option(names = "--watch", description = "Ask every second, and print the list again when it has changed.")
    private boolean watch;

    private String lastRemark = "";

    /** @param explanation goes to stderr, because scripts search the text for words such as "leader" */
    private record Listing(ObjectNode json, String text, String explanation) {}

    @Override
    public void run() {
        Listing first = node.ask(this::list);
        if (watch) {
            follow(first);
        } else {
            node.print(first.json(), first.text());
            explain(first);
        }
    }

    /** Outlasts a restart of the peer, and ends when the output is closed. */
    private void follow(Listing first) {
        printWithTime(first);
        Optional<Listing> shown = Optional.of(first);
        while (!isOutputClosed() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL.toNanos());
            Optional<Listing> now = poll();
            if (now.isPresent() && !now.equals(shown)) {
                printWithTime(now.get());
            }
            if (now.isPresent() && shown.isEmpty()) {
                lastRemark = "";
            }
            shown = now;
        }
    }

    /** {@code System.out} hides a broken pipe from the writer that wraps it. */
    private boolean isOutputClosed() {
        return spec.commandLine().getOut().checkError() || System.out.checkError();
    }

    private Optional<Listing> poll() {
        try {
            return Optional.of(node.ask(this::list));
        } catch (CommandFailure failure) {
            remarkOnce("grapevine: " + failure.getMessage());
            return Optional.empty();
        }
    }

    private void printWithTime(Listing listing) {
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        node.print(listing.json().deepCopy().put("time", time), time + "\n" + listing.text() + "\n");
        explain(listing);
    }

    private void explain(Listing listing) {
        if (!listing.explanation().isEmpty() && !node.output().isJson()) {
            node.output().remark(listing.explanation());
        }
    }

    private void remarkOnce(String text) {
        if (!text.equals(lastRemark)) {
            lastRemark = text;
            node.output().remark(text);
        }
    }

    private Listing list(Connection connection) {
        ObjectNode json = Json.object();
        PeerQuery.Builder query = PeerQuery.newBuilder();
        if (!channel.isEmpty()) {
            json.put("channel", channel);
            query.setChannel(channel);
        }
        return new AdminClient(connection)
                .peers(query)
                .map(list -> new PeerTable(list.getPeersList()))
                .map(table -> listing(table, json, connection))
                .orElseGet(() -> discover(connection, json));
    }

    private Listing listing(PeerTable table, ObjectNode json, Connection connection) {
        if (!channel.isEmpty() || node.output().isJson()) {
            return new Listing(table.addTo(json), table.text(), table.explanation());
        }
        List<ListedPeer> ofChannel = ofOnlyChannel(connection);
        return new Listing(table.addTo(json), table.textWith(ofChannel), new PeerTable(ofChannel).explanation());
    }

    /** Returns the peers of the node's channel; none if it has several channels, or does not tell. */
    private static List<ListedPeer> ofOnlyChannel(Connection connection) {
        try {
            List<String> joined = new PeerClient(connection, LOOKUP_TIMEOUT).channels();
            if (joined.size() != 1) {
                return List.of();
            }
            return new AdminClient(connection)
                    .peers(PeerQuery.newBuilder().setChannel(joined.get(0)))
                    .map(PeerList::getPeersList)
                    .orElse(List.of());
        } catch (CommandFailure refused) {
            // A peer that refuses or delays proposals, as under overload, must still show its members.
            return List.of();
        }
    }

    /** Go peers and the peers of other organisations tell only what service discovery has. */
    private Listing discover(Connection connection, ObjectNode json) {
        List<SeenPeer> peers = ask(connection);
        ArrayNode array = json.putArray("peers");
        peers.forEach(peer -> array.add(peer.json()));
        return new Listing(json, table(peers), "");
    }

    private List<SeenPeer> ask(Connection connection) {
        DiscoveryClient discovery = new DiscoveryClient(connection);
        if (channel.isEmpty()) {
            return SeenPeer.all(discovery.localPeers());
        }
        List<SeenPeer> peers = SeenPeer.all(discovery.peers(channel));
        return new AdminClient(connection)
                .status(
                        channel,
                        refusal -> remarkOnce("The leader is not shown, because only readers of " + channel
                                + " may ask for it. " + node.address() + " says: " + refusal))
                .map(status -> peers.stream().map(peer -> peer.with(status)).toList())
                .orElse(peers);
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
