package dev.grapevine.services.gateway.failover;

import io.grpc.ManagedChannel;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Hosts and the links between them, in virtual time. It replaces only gRPC's channels, so all of the gateway's own code runs on it. */
public final class VirtualNetwork {
    /** A link treats packets in one of these ways. As in TCP, dropped data arrives later unless its connection has been closed. */
    public enum Link {
        UP,
        DROPS,
        DROPS_RESPONSES,
        REFUSES
    }

    /** Serves the requests other than health checks. A failed future is the call's status. */
    public interface Host {
        CompletableFuture<?> serve(String from, Object request);
    }

    final VirtualClock clock;
    final Map<String, Host> hosts = new HashMap<>();
    final Set<VirtualChannel> channels = new LinkedHashSet<>();
    private final Map<List<String>, Link> links = new HashMap<>();
    private final Map<String, List<Runnable>> paused = new HashMap<>();

    public VirtualNetwork(VirtualClock clock) {
        this.clock = clock;
    }

    public void add(String address, Host host) {
        hosts.put(address, host);
    }

    public ManagedChannel dial(String from, String to) {
        return new VirtualChannel(this, from, to);
    }

    public Connections connectionsOf(String from) {
        return new Connections(node -> dial(from, node.address()), clock, clock);
    }

    Link link(String from, String to) {
        return links.getOrDefault(List.of(from, to), Link.UP);
    }

    public void set(String from, String to, Link link) {
        links.put(List.of(from, to), link);
        List.copyOf(channels).forEach(VirtualChannel::linkChanged);
    }

    /** Stops a process. Its sockets still take data, which it handles in any order within 50 ms of resuming. */
    public void pause(String host, long millis) {
        if (paused.putIfAbsent(host, new ArrayList<>()) == null) {
            clock.in(
                    millis,
                    () -> paused.remove(host)
                            .forEach(task -> clock.in(clock.random().nextInt(50), task)));
        }
    }

    void runOn(String host, Runnable task) {
        if (paused.containsKey(host)) {
            paused.get(host).add(task);
        } else {
            task.run();
        }
    }
}
