package dev.grapevine.cluster;

import dev.grapevine.discovery.Discovery;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.time.Scheduler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds other members at all addresses that the names of the seeds have. It looks again and again: where members start together, their addresses
 * come one after the other, and two halves that have never heard of each other must meet at last.
 */
final class Seeds {
    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A member that knows others looks so much less often. */
    private static final int PAUSES_IN_COMPANY = 30;

    private static final Logger LOG = LoggerFactory.getLogger(Seeds.class);

    private final List<Endpoint> names;
    private final MemberAddress own;
    private final NodeRuntime<?> runtime;
    private final Scheduler loop;
    private final Discovery discovery;
    private Scheduler.Timer next = () -> {};
    private int pauses;
    private boolean stopped;

    Seeds(List<Endpoint> names, MemberAddress own, NodeRuntime<?> runtime, Discovery discovery) {
        this.names = names;
        this.own = own;
        this.runtime = runtime;
        this.loop = runtime.loop();
        this.discovery = discovery;
    }

    /** Looks until the member ends. Off the loop. */
    void start() {
        runtime.atEnd(() -> loop.execute(this::stop));
        loop.execute(this::look);
    }

    private void look() {
        if (stopped || names.isEmpty()) {
            return;
        }
        next = loop.schedule(PAUSE, this::look);
        if (discovery.alive().isEmpty() || pauses++ % PAUSES_IN_COMPANY == 0) {
            CompletableFuture<Void> unused =
                    runtime.onControl(this::addresses).thenAccept(found -> loop.execute(() -> connect(found)));
        }
    }

    private void stop() {
        stopped = true;
        next.cancel();
    }

    private List<String> addresses() {
        List<String> found = new ArrayList<>();
        for (Endpoint seed : names) {
            try {
                for (InetAddress address : InetAddress.getAllByName(seed.host())) {
                    if (!own.isOwn(new InetSocketAddress(address, seed.port()))) {
                        found.add(new Endpoint(address.getHostAddress(), seed.port()).toString());
                    }
                }
            } catch (UnknownHostException e) {
                LOG.info("Seed host does not resolve yet: {}", seed.host());
            }
        }
        return found;
    }

    /** A member that knows other members tries one address each time, since most addresses belong to members that it knows. */
    private void connect(List<String> found) {
        if (stopped) {
            return;
        }
        List<String> known =
                discovery.alive().stream().map(NetworkMember::preferredEndpoint).toList();
        List<String> unknown =
                found.stream().filter(address -> !known.contains(address)).toList();
        if (known.isEmpty()) {
            discovery.connect(unknown);
        } else if (!unknown.isEmpty()) {
            discovery.connect(List.of(unknown.get(loop.random().nextInt(unknown.size()))));
        }
    }
}
