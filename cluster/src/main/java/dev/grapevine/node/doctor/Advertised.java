package dev.grapevine.node.doctor;

import dev.grapevine.discovery.DiscoveryConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * An address at which this peer tells others to reach it.
 *
 * @param key of {@code core.yaml} that sets it
 */
record Advertised(String key, String address) {
    private static final String EXTERNAL = "peer.gossip.externalEndpoint";

    /** Those of a peer, each once. */
    static List<Advertised> all(DiscoveryConfig settings) {
        List<Advertised> all = new ArrayList<>();
        all.add(new Advertised("peer.gossip.endpoint", settings.endpoint()));
        String external = settings.externalEndpoint();
        if (!external.isEmpty() && !external.equals(settings.endpoint())) {
            all.add(new Advertised(EXTERNAL, external));
        }
        return all;
    }

    /**
     * Judges whether others reach this peer there.
     *
     * @param number of this address among those that others have been asked to try
     * @param faultHere why this machine does not reach it there, if so
     * @param peers those who were asked
     */
    Finding judge(int number, Optional<String> faultHere, List<Contact> peers) {
        List<Contact> tried = peers.stream()
                .filter(peer -> peer.dialBack()
                        .filter(answer -> number < answer.getFaultCount())
                        .isPresent())
                .toList();
        for (Contact peer : tried) {
            String fault = peer.dialBack().orElseThrow().getFault(number);
            if (!fault.isEmpty()) {
                return unreachable(peer.address() + " cannot reach this peer at " + address + ": " + fault, faultHere);
            }
        }
        if (!tried.isEmpty()) {
            return Finding.good(tried.get(0).address() + " reaches this peer at " + address);
        }
        return faultHere
                .map(fault -> unreachable("this peer cannot be reached at " + address + ": " + fault, faultHere))
                .orElseGet(() -> untried(peers));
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
        if (key.equals(EXTERNAL)
                && what.contains(Contact.UNKNOWN_HOST)
                && faultHere
                        .filter(fault -> fault.startsWith(Contact.UNKNOWN_HOST))
                        .isPresent()) {
            return Finding.note(
                    what + ". Whether the name resolves outside this organisation is unknown",
                    key,
                    "Look it up from outside. If it fails there too, create its DNS record or correct " + key + ".");
        }
        return faultHere.isEmpty()
                ? Finding.wrong(
                        what + ". The address works from this machine, so something in between blocks the port",
                        key,
                        "Open the port in the firewall or port mapping, or set " + key
                                + " to an address at which other peers can reach this peer.")
                : Finding.wrong(
                        what,
                        key,
                        "Set " + key
                                + " to an address that leads to this peer's peer.listenAddress and is named in its TLS"
                                + " certificate.");
    }
}
