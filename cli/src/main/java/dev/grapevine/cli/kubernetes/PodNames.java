package dev.grapevine.cli.kubernetes;

import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The host names under which the chart's peers are called. */
record PodNames(String release, String namespace) {
    private static final Pattern SERVICE = Pattern.compile("[^.]+\\.([^.]+)\\.svc");

    /** Takes the namespace from the certificate of a pod, preferring one in which the certificate fits that pod. */
    static PodNames inferred(String release, int ordinal, X509Certificate certificate) {
        List<PodNames> candidates = TlsTrust.hostsOf(certificate).stream()
                .map(SERVICE::matcher)
                .filter(Matcher::matches)
                .map(name -> new PodNames(release, name.group(1)))
                .toList();
        return candidates.stream()
                .filter(names -> names.of(ordinal).stream().allMatch(host -> ClientChannels.isFor(host, certificate)))
                .findFirst()
                .or(() -> candidates.stream().findFirst())
                .orElseGet(() -> new PodNames(release, "NAMESPACE"));
    }

    /** Returns the name that other peers call, and the name of the Service. */
    List<String> of(int ordinal) {
        return List.of(release + "-" + ordinal + "." + namespace + ".svc", release + "." + namespace + ".svc");
    }
}
