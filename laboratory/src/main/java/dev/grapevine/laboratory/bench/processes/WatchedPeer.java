package dev.grapevine.laboratory.bench.processes;

import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.client.PeerClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.demo.NodeProcess;
import dev.grapevine.laboratory.bench.MeasuredPeer;
import dev.grapevine.laboratory.bench.ValidChains;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** One peer of the network together with its commit events, across its restarts. */
final class WatchedPeer {
    private final MeasuredPeer peer;
    private final MeasuredPeer.Place place;
    private final Path ledger;
    private final Commits commits;
    private @Nullable CommitStream stream;

    WatchedPeer(MeasuredPeer peer, MeasuredPeer.Place place, Path ledger, int transactionsPerBlock) {
        this.peer = peer;
        this.place = place;
        this.ledger = ledger;
        this.commits = new Commits(peer.process().name(), transactionsPerBlock);
    }

    NodeProcess process() {
        return peer.process();
    }

    MeasuredPeer.Place place() {
        return place;
    }

    Path ledger() {
        return ledger;
    }

    Commits commits() {
        return commits;
    }

    /** Returns the height by the peer's commit events, and fails if the peer has exited. */
    long height() {
        requireAlive();
        return commits.height();
    }

    private void requireAlive() {
        if (!process().isAlive()) {
            throw new CommandFailure(process().name() + " has exited; its log says:\n"
                    + process().lastWords());
        }
    }

    void join() {
        awaitPort();
        peer.join(ValidChains.FIRST);
    }

    /** Waits until the peer answers a query about the channel's ledger. */
    void awaitAnswer() {
        awaitPort();
        Await.until(process().name() + " does not answer", () -> {
            requireAlive();
            try (Connection connection = peer.connect("User1")) {
                new PeerClient(connection).info(Testbed.CHANNEL);
                return true;
            } catch (CommandFailure notReady) {
                return false;
            }
        });
    }

    /** A refused TCP connection costs the driver far less CPU time than a failed gRPC call. */
    private void awaitPort() {
        Await.until(process().name() + " does not listen", () -> {
            requireAlive();
            try (Socket socket = new Socket(place.address(), place.port())) {
                return socket.isConnected();
            } catch (IOException notListening) {
                return false;
            }
        });
    }

    void watch() {
        stream = CommitStream.open(peer.connect("User1"), Testbed.CHANNEL, commits);
    }

    void unwatch() {
        if (stream != null) {
            stream.close();
            stream = null;
        }
    }
}
