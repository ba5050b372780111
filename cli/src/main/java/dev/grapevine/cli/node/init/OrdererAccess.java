package dev.grapevine.cli.node.init;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.client.Connection;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.doctor.Finding;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.state.OrdererEndpoint;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How a peer on this machine gets blocks from the ordering nodes of its channels.
 *
 * @param reached the nodes that gave a block
 * @param faults why the others did not
 */
record OrdererAccess(List<Route> reached, List<String> faults, FormerOrderers former) {
    /**
     * The way to one ordering node.
     *
     * @param address at which it answers; the channel's configuration may name another one
     * @param mutualTls whether it demands a TLS certificate of its callers
     */
    record Route(OrdererEndpoint orderer, String address, boolean mutualTls) {
        boolean isOverride() {
            return !address.equals(orderer.address());
        }
    }

    /**
     * Asks each ordering node for a block. Networks in containers name their nodes by hosts that only containers know, and publish the
     * same ports elsewhere; so a node that does not answer is also looked for on the host that the user has named.
     */
    static OrdererAccess find(Caller caller, SigningIdentity own, List<EntryNode.Channel> channels, String entryHost) {
        Map<String, Route> reached = new LinkedHashMap<>();
        Map<String, String> faults = new LinkedHashMap<>();
        for (EntryNode.Channel channel : channels) {
            for (OrdererEndpoint orderer : OrdererEndpoint.of(channel.config())) {
                if (reached.containsKey(orderer.address()) || faults.containsKey(orderer.address())) {
                    continue;
                }
                for (Route route : candidates(orderer, entryHost)) {
                    Optional<String> fault = fault(caller, own, route, channel.name());
                    if (fault.isEmpty()) {
                        faults.remove(orderer.address());
                        reached.put(orderer.address(), route);
                        break;
                    }
                    faults.putIfAbsent(orderer.address(), "orderer " + orderer + " delivers no blocks: " + fault.get());
                }
            }
        }
        List<Route> routes = List.copyOf(reached.values());
        return new OrdererAccess(
                routes,
                List.copyOf(faults.values()),
                new FormerOrderers(
                        channels,
                        routes,
                        (route, channel) -> fault(caller, own, route, channel).isEmpty()));
    }

    private static List<Route> candidates(OrdererEndpoint orderer, String entryHost) {
        Stream<String> published = Endpoint.parse(orderer.address()).accepted().stream()
                .map(named -> new Endpoint(entryHost, named.port()).toString());
        return Stream.concat(Stream.of(orderer.address()), published)
                .distinct()
                .flatMap(address -> Stream.of(new Route(orderer, address, false), new Route(orderer, address, true)))
                .toList();
    }

    private static Optional<String> fault(Caller caller, SigningIdentity own, Route route, String channel) {
        ByteString authorities = Listing.joined(route.orderer().tlsRoots().stream());
        try (Connection connection = caller.connect(route.address(), own, authorities, route.mutualTls())) {
            BlockClient.ofOrderer(connection).newest(channel);
            return Optional.empty();
        } catch (CommandFailure failure) {
            // What follows the semicolon names options of other commands.
            return Optional.of(String.valueOf(failure.getMessage()).replaceFirst("(?s);.*", ""));
        }
    }

    boolean needsMutualTls() {
        return reached.stream().anyMatch(Route::mutualTls);
    }

    List<Route> overrides() {
        return Stream.concat(reached.stream().filter(Route::isOverride), former.overrides())
                .toList();
    }

    /** One node is enough to go on with, and so is a peer of the organisation that has the blocks. */
    List<Finding> findings(boolean hasBootstrapPeer) {
        String remedy = "If it is reachable at another address, add that to peer.deliveryclient.addressOverrides.";
        Finding.Level level = reached.isEmpty() && !hasBootstrapPeer ? Finding.Level.WRONG : Finding.Level.NOTE;
        return Stream.concat(
                        reached.stream()
                                .map(route ->
                                        Finding.good("orderer " + route.orderer() + " delivers blocks to this peer"
                                                + (route.isOverride() ? " at " + route.address() : ""))),
                        faults.stream()
                                .map(fault ->
                                        new Finding(level, fault, "peer.deliveryclient.addressOverrides", remedy)))
                .toList();
    }
}
