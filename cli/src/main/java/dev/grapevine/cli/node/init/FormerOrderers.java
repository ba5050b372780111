package dev.grapevine.cli.node.init;

import dev.grapevine.cli.node.init.OrdererAccess.Route;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.state.OrdererEndpoint;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses the address overrides that take a new peer through earlier configurations in which it would reach no orderer. */
final class FormerOrderers {
    private static final String KEY = "peer.deliveryclient.addressOverrides";

    private final Map<String, Route> overrides = new LinkedHashMap<>();
    private final Set<Finding> findings = new LinkedHashSet<>();
    private final BiPredicate<Route, String> delivers;

    /** An override applies to all channels, so it must not redirect an address that one of them still names. */
    private final Set<String> inUse;

    /**
     * @param reached the working routes to the present orderers
     * @param delivers tries a route for the named channel
     */
    FormerOrderers(List<EntryNode.Channel> channels, List<Route> reached, BiPredicate<Route, String> delivers) {
        this.delivers = delivers;
        this.inUse = channels.stream().flatMap(FormerOrderers::addresses).collect(Collectors.toSet());
        for (EntryNode.Channel channel : channels) {
            List<Route> present = reached.stream()
                    .filter(route -> addresses(channel).anyMatch(route.orderer().address()::equals))
                    .toList();
            if (!present.isEmpty()) {
                channel.history().stages().forEach(stage -> bridge(channel.name(), stage, present));
            }
            channel.history()
                    .gap()
                    .ifPresent(why -> findings.add(Finding.note(
                            "some earlier configurations of channel " + channel.name() + " were not checked: " + why,
                            KEY,
                            "If the orderers have ever moved, name an orderer in --network.")));
        }
    }

    private static Stream<String> addresses(EntryNode.Channel channel) {
        return OrdererEndpoint.of(channel.config()).stream().map(OrdererEndpoint::address);
    }

    private void bridge(String channel, List<OrdererEndpoint> stage, List<Route> present) {
        if (stage.stream().anyMatch(former -> works(channel, former, present))) {
            return;
        }
        int before = overrides.size();
        for (OrdererEndpoint former : stage) {
            Optional<Route> same = at(former, present);
            if (same.isPresent()) {
                override(former, same.get(), "has changed its TLS CA, so core.yaml names the new one");
            } else if (!inUse.contains(former.address()) && !overrides.containsKey(former.address())) {
                Route target = present.get(overrides.size() % present.size());
                override(
                        former,
                        target,
                        "is no longer in channel " + channel + ", so core.yaml redirects it to " + target.address());
            }
        }
        if (overrides.size() == before) {
            findings.add(Finding.note(
                    "an earlier configuration of channel " + channel + " names only the orderers " + stage
                            + ", which may not deliver its blocks",
                    KEY,
                    "If the peer stalls there, redirect one of them in " + KEY + ", or join from a snapshot."));
        }
    }

    /** An address that has left the configuration is not tried: it may be silent for long, or be switched off tomorrow. */
    private boolean works(String channel, OrdererEndpoint former, List<Route> present) {
        Route override = overrides.get(former.address());
        if (override != null) {
            return present.stream().anyMatch(route -> route.address().equals(override.address()));
        }
        return at(former, present)
                .filter(route -> route.isOverride()
                        || route.orderer().equals(former)
                        || delivers.test(new Route(former, route.address(), route.mutualTls()), channel))
                .isPresent();
    }

    private static Optional<Route> at(OrdererEndpoint former, List<Route> present) {
        return present.stream()
                .filter(route -> route.orderer().address().equals(former.address()))
                .findFirst();
    }

    private void override(OrdererEndpoint former, Route target, String why) {
        OrdererEndpoint trusted =
                new OrdererEndpoint(former.address(), target.orderer().tlsRoots());
        overrides.put(former.address(), new Route(trusted, target.address(), target.mutualTls()));
        findings.add(Finding.note(
                "orderer " + former + " " + why,
                KEY,
                "Remove that entry from " + KEY + " once the peer has caught up."));
    }

    Stream<Route> overrides() {
        return overrides.values().stream();
    }

    List<Finding> findings() {
        return List.copyOf(findings);
    }
}
