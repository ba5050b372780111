package dev.grapevine.crypto.generate;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A node that gets an identity and a TLS certificate.
 *
 * @param commonName its full name, which also names its folder
 * @param alternativeNames the host names and IP addresses its TLS certificate is good for
 */
public record NodeSpec(String commonName, List<String> alternativeNames) {
    /** Go dials names with underscores, and with hyphens at their ends. */
    private static final Pattern OF_ONE = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,199}");

    private static final Pattern IN_A_CERTIFICATE = Pattern.compile("[!-~]{1,253}");
    private static final Pattern WITH_PORT = Pattern.compile("([^:]*|\\[.*]):\\d+");

    /** @throws IllegalArgumentException if a name cannot be one */
    public NodeSpec {
        alternativeNames = List.copyOf(alternativeNames);
        demandName(commonName);
        alternativeNames.forEach(NodeSpec::demandAlternative);
    }

    /**
     * Reads {@code NAME} or {@code NAME=ADDRESS,…}.
     *
     * @throws IllegalArgumentException if the name or an address cannot be in a certificate
     */
    static NodeSpec ofMember(String member) {
        String[] parts = member.split("=", 2);
        List<String> names = new ArrayList<>(List.of(parts[0], "localhost"));
        if (parts.length == 2) {
            names.addAll(List.of(parts[1].split(",", -1)));
        }
        for (String name : names) {
            if (WITH_PORT.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "'" + name + "' cannot be in a certificate; give the address without a port");
            }
        }
        return new NodeSpec(parts[0], names.stream().distinct().toList());
    }

    /**
     * Demands a name that can also be that of a folder or file.
     *
     * @throws IllegalArgumentException if it is not, saying what would be
     */
    static void demandName(String name) {
        if (!OF_ONE.matcher(name).matches()) {
            throw new IllegalArgumentException("'" + name
                    + "' is not a valid host or domain name; it must consist of letters, digits, dots, hyphens"
                    + " and underscores, such as peer0.org1.example.com");
        }
    }

    /**
     * Demands what a certificate can be good for: a name, one with an asterisk, or an IP address.
     *
     * @throws IllegalArgumentException if it is not
     */
    private static void demandAlternative(String name) {
        if (!IN_A_CERTIFICATE.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' cannot be in a certificate; a host name must be ASCII without spaces, so write"
                            + " international names in their xn-- form");
        }
    }
}
