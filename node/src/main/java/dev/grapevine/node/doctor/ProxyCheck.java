package dev.grapevine.node.doctor;

import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.proto.Endpoint;
import java.util.ArrayList;
import java.util.List;

/** Shows the proxy that the doctor's own environment names. A peer with the same variables takes the same way. */
final class ProxyCheck {
    private ProxyCheck() {}

    /** Returns the remedy for a failed call. Every text for a failure at the proxy names the variable. */
    static String remedyFor(String fault, String atTarget) {
        return fault.contains("HTTPS_PROXY")
                ? "Check that the proxy in HTTPS_PROXY works and can reach that address, or add the host to NO_PROXY."
                : atTarget;
    }

    /** @param addresses the peers that the doctor calls */
    static List<Finding> judge(ProxyRule rule, List<String> addresses) {
        List<Finding> findings = new ArrayList<>();
        rule.fault()
                .ifPresent(
                        fault -> findings.add(
                                Finding.wrong(
                                        fault,
                                        "",
                                        "Write it as http://USER:PASSWORD@HOST:PORT, with special characters of the password percent-encoded, or unset it.")));
        List<String> proxied = addresses.stream()
                .filter(address -> Endpoint.parse(address)
                        .accepted()
                        .flatMap(rule::proxyFor)
                        .isPresent())
                .toList();
        rule.description()
                .ifPresent(way -> findings.add(
                        proxied.isEmpty()
                                ? Finding.good(way)
                                : Finding.note(
                                        way + "; the proxy is used for " + String.join(", ", proxied),
                                        "",
                                        "Add the hosts that this peer should dial directly to NO_PROXY.")));
        return findings;
    }
}
