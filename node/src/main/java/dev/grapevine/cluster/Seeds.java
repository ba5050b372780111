package dev.grapevine.cluster;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.discovery.Connector;
import dev.grapevine.discovery.KnownMembers;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.node.Member;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.proto.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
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

    private final MemberAddress own;
    private final NodeRuntime<?> runtime;
    private final Scheduler loop;
    private final Member member;
    private final KnownMembers membership;
    private final Connector connector;
    private List<Endpoint> names;
    private Scheduler.Timer next = () -> {};
    private int pauses;
    private boolean stopped;

    Seeds(List<Endpoint> names, MemberAddress own, NodeRuntime<?> runtime, Member member) {
        this.names = names;
        this.own = own;
        this.runtime = runtime;
        this.loop = runtime.loop();
        this.member = member;
        this.membership = member.discovery().membership();
        this.connector = member.discovery().dialling().connector();
        connector.expectSeeds(names.stream().map(Endpoint::toString).toList());
    }

    /** @throws IllegalArgumentException if an address is malformed */
    static List<Endpoint> parse(String... addresses) {
        return Stream.of(addresses)
                .map(each -> Endpoint.parse(each)
                        .accepted()
                        .orElseThrow(() -> new IllegalArgumentException(
                                "'" + each + "' is not a valid seed address; it must be like 10.0.0.7:7946")))
                .toList();
    }

    /** Looks until the member ends. Off the loop. */
    void start() {
        runtime.atEnd(() -> loop.execute(this::stop));
        loop.execute(this::look);
    }

    /** Dials all seeds that are not members yet, including the added ones, and returns all seeds. On the loop. */
    List<Endpoint> add(List<Endpoint> added) {
        names = Stream.concat(names.stream(), added.stream()).distinct().toList();
        // The next periodic attempt replaces these, so it waits for a whole period.
        pauses = 1;
        resolve(/* dialsAll= */ true);
        return names;
    }

    private void look() {
        if (stopped) {
            return;
        }
        next = loop.schedule(PAUSE, this::look);
        // A member that is catching up must learn of every seed whether a member runs there.
        boolean isStarting = !member.startFindings().isEmpty();
        if (!names.isEmpty() && (isStarting || membership.alive().isEmpty() || pauses++ % PAUSES_IN_COMPANY == 0)) {
            resolve(/* dialsAll= */ isStarting);
        }
    }

    private void resolve(boolean dialsAll) {
        List<Endpoint> asked = names;
        String self = membership.self().preferredEndpoint();
        CompletableFuture<Void> unused = runtime.onControl(() -> addresses(asked, self))
                .thenAccept(found -> loop.execute(() -> {
                    if (!stopped && asked.equals(names)) {
                        connect(found, dialsAll);
                    }
                }));
    }

    private void stop() {
        stopped = true;
        next.cancel();
    }

    /** Returns this member's own addresses as the one that discovery knows. */
    private List<String> addresses(List<Endpoint> seeds, String self) {
        List<String> found = new ArrayList<>();
        for (Endpoint seed : seeds) {
            try {
                for (InetAddress address : InetAddress.getAllByName(seed.host())) {
                    boolean isOwn = own.isOwn(new InetSocketAddress(address, seed.port()));
                    found.add(isOwn ? self : new Endpoint(address.getHostAddress(), seed.port()).toString());
                }
            } catch (UnknownHostException e) {
                LOG.info("Seed host does not resolve yet: {}", seed.host());
            }
        }
        return found;
    }

    /** A member that knows other members tries one address each time, since most addresses belong to members that it knows. */
    private void connect(List<String> found, boolean dialsAll) {
        List<String> known = membership.alive().stream()
                .map(NetworkMember::preferredEndpoint)
                .toList();
        List<String> unknown =
                found.stream().filter(address -> !known.contains(address)).toList();
        List<String> others = unknown.stream()
                .filter(address -> !address.equals(membership.self().preferredEndpoint()))
                .toList();
        if (known.isEmpty() || dialsAll) {
            connector.connect(unknown);
        } else if (!others.isEmpty()) {
            connector.connect(List.of(others.get(loop.random().nextInt(others.size()))));
        }
        boolean hasNoAddress = found.isEmpty() && known.isEmpty();
        connector.expectSeeds(
                hasNoAddress ? names.stream().map(Endpoint::toString).toList() : List.of());
    }
}
