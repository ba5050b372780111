package dev.grapevine.ledger.forecast;

import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.config.OrdererSection;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.names.HostSyntax;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.MspId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Judges the endpoints of orderers and the anchor peers as those who dial them do. It dials nothing itself. */
record AddressRules(Transition change, Outlook outlook) {
    static final List<String> FIELDS = List.of(
            "OrdererAddresses.addresses",
            "Orderer/ORG/Endpoints.addresses",
            "Application/ORG/AnchorPeers.anchor_peers");

    private static final Pattern HOST_NAME =
            Pattern.compile("(?i)([a-z0-9_][a-z0-9_-]{0,62}\\.)*(?![0-9]+\\.?$)[a-z0-9_][a-z0-9_-]{0,62}\\.?");
    private static final Pattern ANY_ADDRESS = Pattern.compile("[0.:]+");

    /** An endpoint, with the MSPs whose TLS CAs a peer trusts when it dials it. */
    private record Target(String address, List<Msp> trusted) {
        /** Whether a peer dials the same address, and trusts the organisations that it has trusted for an earlier endpoint. */
        boolean continues(Target earlier) {
            return address.equals(earlier.address) && ids().containsAll(earlier.ids());
        }

        private List<MspId> ids() {
            return trusted.stream().map(Msp::id).toList();
        }
    }

    void check() {
        checkEndpoints();
        checkAnchors();
    }

    /** Returns why nobody can dial an address. */
    static Optional<String> fault(String address) {
        Optional<String> host = Endpoint.parse(address).accepted().map(Endpoint::host);
        if (host.filter(name -> HostSyntax.isIpv4(name)
                        || HostSyntax.isIpv6(name)
                        || HOST_NAME.matcher(name).matches())
                .isEmpty()) {
            return Optional.of("'" + address + "' is not of the form HOST:PORT");
        }
        return host.filter(ANY_ADDRESS.asMatchPredicate()).map(name -> name + " is an address to listen at");
    }

    private Optional<String> faultInChannel(String address) {
        return fault(address)
                .or(() -> isLoopback(address) && spansHosts()
                        ? Optional.of(
                                address
                                        + " leads each node to its own host, and the channel's other addresses are on other hosts")
                        : Optional.empty());
    }

    private boolean spansHosts() {
        List<String> all =
                targets(change.before()).stream().map(Target::address).toList();
        return !all.isEmpty()
                && Stream.concat(all.stream(), anchors(change.before()).stream())
                        .noneMatch(AddressRules::isLoopback);
    }

    private static boolean isLoopback(String address) {
        return Endpoint.parse(address).accepted().filter(Endpoint::isLoopback).isPresent();
    }

    private void checkEndpoints() {
        List<Target> was = targets(change.before());
        List<Target> targets = targets(change.after());
        List<Target> faulty = was.stream()
                .filter(each -> fault(each, change.before()).isPresent())
                .toList();
        // An orderer may have a separate port for the cluster, at which it serves no peer.
        boolean consentersServePeers = faulty.size() == was.size()
                || was.stream()
                        .anyMatch(each -> consenter(change.before(), each).isPresent());
        Set<String> proven = new HashSet<>();
        for (Target target : targets) {
            Optional<String> fault = fault(target, change.after());
            if (fault.isPresent()) {
                if (faulty.stream().noneMatch(old -> target.continues(old) || old.continues(target))) {
                    outlook.harm(
                            "no peer can dial the orderer endpoint " + target.address() + ", because " + fault.get());
                }
            } else if (losesConsenter(target)) {
                outlook.unchecked("whether an orderer still takes transactions at " + target.address()
                        + ", which is no longer a consenter's address");
            } else if (was.stream().anyMatch(target::continues)
                    || (consentersServePeers
                            && consenter(change.before(), target).isPresent())) {
                proven.add(target.address());
            } else {
                outlook.unchecked("whether an orderer answers at " + target.address());
            }
        }
        boolean keepsAll = was.stream()
                .allMatch(old -> !losesConsenter(old) && targets.stream().anyMatch(each -> each.continues(old)));
        if (!keepsAll || needed(change.after()) > needed(change.before())) {
            checkEnough(addresses(was), addresses(targets), proven);
        }
    }

    /** An orderer that has left the consenters takes no transactions. */
    private boolean losesConsenter(Target target) {
        return consenter(change.before(), target).isPresent()
                && consenter(change.after(), target).isEmpty();
    }

    /** A gateway sends a transaction to a quorum of BFT orderers. */
    private void checkEnough(Set<String> was, Set<String> addresses, Set<String> proven) {
        int needed = needed(change.after());
        if (addresses.isEmpty()) {
            outlook.harm("peers find no orderer: the configuration has no orderer endpoint");
        } else if (addresses.size() < needed) {
            outlook.harm("no gateway can submit a transaction: it must reach " + needed
                    + " BFT orderers, and the configuration has endpoints of " + addresses.size());
        } else if (proven.size() < needed) {
            outlook.doubt(
                    "the orderer endpoints",
                    "peers need " + needed + ", and only " + proven.size() + " are known to work",
                    "add the new endpoints in one update, and remove the old ones once peers get blocks from the new");
        } else if (!addresses.containsAll(was)) {
            outlook.unchecked(
                    "whether all peers reach the remaining orderer endpoints; a peer that reaches none cannot get a correction");
        }
    }

    private static int needed(ChannelConfig config) {
        return Transition.isBft(config) ? OrderingNode.quorum(config) : 1;
    }

    private Optional<String> fault(Target target, ChannelConfig config) {
        return faultInChannel(target.address())
                .or(() -> consenter(config, target)
                        .flatMap(node -> node.dialFault(target.trusted(), change.timeOf(node.serverTls()))));
    }

    private static Optional<OrderingNode> consenter(ChannelConfig config, Target target) {
        return OrderingNode.of(config).stream()
                .filter(node -> node.address().toString().equalsIgnoreCase(target.address()))
                .findFirst();
    }

    /** Peers ignore the global addresses once any organisation has endpoints. */
    private static List<Target> targets(ChannelConfig config) {
        List<Target> targets = new ArrayList<>();
        for (OrdererSection.Organisation each :
                Transition.orderers(config).organisations().values()) {
            each.endpoints().forEach(address -> targets.add(new Target(address, List.of(each.msp()))));
        }
        return targets.isEmpty()
                ? config.ordererAddresses().stream()
                        .map(address -> new Target(address, ConsenterRules.msps(config)))
                        .toList()
                : targets;
    }

    private static Set<String> addresses(List<Target> targets) {
        return targets.stream().map(Target::address).collect(Collectors.toSet());
    }

    private void checkAnchors() {
        Set<String> was = anchors(change.before());
        boolean usesTls = ConsenterRules.msps(change.before()).stream()
                .anyMatch(msp -> !msp.tlsRootPems().isEmpty());
        for (ApplicationSection.Organisation each :
                change.after().application().organisations().values()) {
            for (Endpoint anchor : each.anchorPeers()) {
                if (!was.contains(anchor.toString())) {
                    faultInChannel(anchor.toString())
                            .or(() -> usesTls && each.msp().tlsRootPems().isEmpty()
                                    ? Optional.of(each.msp().id() + " has no TLS root CA")
                                    : Optional.empty())
                            .ifPresentOrElse(
                                    why -> outlook.harm(
                                            "no peer can dial the anchor peer " + anchor + ", because " + why),
                                    () -> outlook.unchecked(
                                            "whether a peer with an external endpoint answers at " + anchor));
                }
            }
        }
        if (!was.isEmpty()
                && anchors(change.after()).isEmpty()
                && change.after().application().organisations().size() > 1) {
            outlook.harm(
                    "peers of different organisations do not find each other after a restart: the channel has no anchor peer");
        }
    }

    private static Set<String> anchors(ChannelConfig config) {
        return config.application().organisations().values().stream()
                .flatMap(each -> each.anchorPeers().stream())
                .map(Endpoint::toString)
                .collect(Collectors.toSet());
    }
}
