package dev.grapevine.cli.demo;

import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_LEADER_ELECTION_LEADER;
import static dev.grapevine.proto.metrics.GossipMetrics.GOSSIP_MEMBERSHIP_TOTAL_PEERS_KNOWN;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_BLOCKCHAIN_HEIGHT;
import static dev.grapevine.proto.metrics.LedgerMetrics.LEDGER_TRANSACTION_COUNT;

import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Optional;

/**
 * A peer's state as its operations endpoint tells it.
 *
 * @param height blocks it has committed
 * @param members other peers it sees in the channel
 */
public record PeerStatus(long height, boolean leader, int members) {
    private static final String LOOPBACK = "127.0.0.1";
    private static final String HEIGHT = LEDGER_BLOCKCHAIN_HEIGHT.name();
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    /** A busy peer with 1,000 channels needs seconds to write its metrics. */
    private static final Duration OF_ALL_CHANNELS = Duration.ofSeconds(30);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().connectTimeout(TIMEOUT).build();

    /** Asks; empty if it does not answer. */
    public static Optional<PeerStatus> of(int operationsPort, String channel) {
        return of(LOOPBACK, operationsPort, channel);
    }

    /** Asks a peer at another address. */
    public static Optional<PeerStatus> of(String host, int operationsPort, String channel) {
        String label = '"' + channel + '"';
        return metrics(host, operationsPort, TIMEOUT)
                .map(metrics -> new PeerStatus(
                        sum(metrics, HEIGHT, label),
                        sum(metrics, GOSSIP_LEADER_ELECTION_LEADER.name(), label) > 0,
                        (int) sum(metrics, GOSSIP_MEMBERSHIP_TOTAL_PEERS_KNOWN.name(), label)));
    }

    /** The sum of the heights of a peer's channels; 0 if the peer does not answer. */
    public static long blocksOfAllChannels(int operationsPort) {
        return metrics(LOOPBACK, operationsPort, OF_ALL_CHANNELS)
                .map(metrics -> sum(metrics, HEIGHT, ""))
                .orElse(0L);
    }

    /** The transactions that a peer has found invalid since its start. It fails if the peer does not answer. */
    public static long invalidTransactions(int operationsPort) {
        String name = LEDGER_TRANSACTION_COUNT.name();
        return metrics(LOOPBACK, operationsPort, OF_ALL_CHANNELS)
                .map(metrics -> sum(metrics, name, "") - sum(metrics, name, "\"VALID\""))
                .orElseThrow(() -> new CommandFailure("the peer has not served its metrics on port " + operationsPort));
    }

    private static Optional<String> metrics(String host, int operationsPort, Duration timeout) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + host + ":" + operationsPort + "/metrics"))
                .timeout(timeout)
                .build();
        try {
            return Optional.of(
                    HTTP.send(request, HttpResponse.BodyHandlers.ofString()).body());
        } catch (IOException notThere) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    private static long sum(String metrics, String name, String label) {
        return (long) metrics.lines()
                .filter(line -> line.startsWith(name + "{") && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }
}
