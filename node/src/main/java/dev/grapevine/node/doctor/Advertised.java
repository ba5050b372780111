package dev.grapevine.node.doctor;

import dev.grapevine.base.Printable;
import dev.grapevine.base.settings.MembershipKeys;
import dev.grapevine.discovery.DiscoveryConfig;
import dev.grapevine.node.config.NodeConfiguration;
import dev.grapevine.proto.Endpoint;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An address at which this peer tells others to reach it.
 *
 * @param key of {@code core.yaml} that sets it
 */
record Advertised(String key, String address) {
    static final String EXTERNAL = "peer.gossip.externalEndpoint";

    /** Those of a peer, each once. */
    static List<Advertised> all(NodeConfiguration node) {
        DiscoveryConfig settings = node.settings().discovery();
        List<Advertised> all = new ArrayList<>();
        all.add(new Advertised(
                settings.get(MembershipKeys.ENDPOINT).equals(node.address()) ? "peer.address" : "peer.gossip.endpoint",
                settings.get(MembershipKeys.ENDPOINT)));
        String external = settings.get(MembershipKeys.EXTERNAL_ENDPOINT);
        if (!external.isEmpty() && !external.equals(settings.get(MembershipKeys.ENDPOINT))) {
            all.add(new Advertised(EXTERNAL, external));
        }
        return all;
    }

    /**
     * Judges whether others reach this peer there. A failed dial from its own site proves nothing, because many routers forward a port only from outside.
     *
     * @param number of this address among those that others have been asked to try
     * @param mayWorkOutside whether this machine has got no connection to an address that may be a router's
     * @param faultHere why this machine does not reach it there, if so
     * @param peers the peers of this organisation that were asked
     */
    Finding judge(int number, boolean mayWorkOutside, Optional<String> faultHere, List<Contact> peers) {
        Optional<Finding> tried = triedBy(peers, number, faultHere);
        if (tried.isPresent()) {
            return tried.get().isWrong() && mayWorkOutside && key.equals(EXTERNAL)
                    ? unknownOutside(tried.get().what())
                    : tried.get();
        }
        return faultHere
                .map(fault -> mayWorkOutside
                        ? unknownOutside("this machine cannot reach this peer at " + address + ": " + fault)
                        : unreachable("this peer cannot be reached at " + address + ": " + fault, faultHere))
                .orElseGet(() -> untried(peers));
    }

    /** Returns what these peers have found at this address; empty if none has tried it. */
    Optional<Finding> triedBy(List<Contact> peers, int number, Optional<String> faultHere) {
        List<Contact> tried = peers.stream()
                .filter(peer -> peer.dialBack()
                        .filter(answer -> number < answer.getFaultCount())
                        .isPresent())
                .toList();
        Optional<String> reaching = tried.stream()
                .filter(peer -> peer.dialBack().orElseThrow().getFault(number).isEmpty())
                .map(Contact::address)
                .findFirst();
        for (Contact peer : tried) {
            String fault = peer.dialBack().orElseThrow().getFault(number);
            if (!fault.isEmpty()) {
                return Optional.of(unreachable(
                        peer.address() + " cannot reach this peer at " + address + ": " + Printable.of(fault)
                                + reaching.map(other -> ". " + other + " can, so the cause may be on the other side")
                                        .orElse(""),
                        faultHere));
            }
        }
        return reaching.map(peer -> Finding.good(peer + " reaches this peer at " + address));
    }

    /** Like {@link #triedBy}, for other organisations' peers. If one of them gets through, the address is right, and the others may be at fault. */
    Optional<Finding> triedByAnchors(List<Contact> anchors, Optional<String> faultHere) {
        boolean isReached = anchors.stream()
                .flatMap(anchor -> triedBy(List.of(anchor), 0, faultHere).stream())
                .anyMatch(found -> !found.isWrong());
        return triedBy(anchors, 0, faultHere)
                .map(found -> isReached && found.isWrong()
                        ? Finding.note(
                                found.what(),
                                key,
                                "Check that your firewall admits that peer, and ask its operator to check its DNS and outbound rules.")
                        : found);
    }

    private Finding unknownOutside(String what) {
        return Finding.note(
                what + ". Whether the address works from outside is unknown",
                key,
                "Try it from another site. If it fails there too, create its DNS record, open and forward its port, or correct "
                        + key + ".");
    }

    private Finding untried(List<Contact> peers) {
        boolean answered = peers.stream().anyMatch(peer -> peer.identity().isPresent());
        return Finding.note(
                "this machine can reach this peer at " + address + "; whether other peers can is unknown, because "
                        + (peers.isEmpty()
                                ? "peer.gossip.bootstrap names no other peer to ask"
                                : "no bootstrap peer has tried it"),
                key,
                (answered ? "Only Grapevine peers can run this check for each other. " : "") + "Make sure that " + key
                        + " is an address at which other peers can reach this machine.");
    }

    private Finding unreachable(String what, Optional<String> faultHere) {
        return faultHere.isEmpty()
                ? Finding.wrong(
                        what + ". The address works from this machine, so something in between blocks the port",
                        key,
                        "Open the port in the firewall or port mapping, or set " + key
                                + " to an address at which other peers can reach this peer.")
                : Finding.wrong(
                        what.endsWith(faultHere.get()) ? what : what + ". From this machine: " + faultHere.get(),
                        key,
                        ProxyCheck.remedyFor(
                                faultHere.get(),
                                "Open and forward the port, or set " + key
                                        + " to an address that leads to this peer's peer.listenAddress and is named in its TLS"
                                        + " certificate."));
    }

    /** Whether a router may stand between this address and the bound one. It looks the host up. */
    boolean mayBeForwardedTo(InetSocketAddress bound) {
        Endpoint own = Endpoint.parse(address).value();
        InetAddress found = own.toListen().getAddress();
        try {
            return !own.isLoopback()
                    && !own.isHiddenAt(bound)
                    && (found == null || found.isLoopbackAddress() || NetworkInterface.getByInetAddress(found) == null);
        } catch (SocketException unknown) {
            return true;
        }
    }
}
