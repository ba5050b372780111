package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.common.base.Ascii;
import com.google.protobuf.ByteString;
import dev.grapevine.crypto.names.AddressRanges;
import dev.grapevine.crypto.names.HostSyntax;
import dev.grapevine.crypto.names.UriSyntax;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The subject alternative names of the four kinds that Go knows.
 *
 * @param der the extension's value, for comparing certificates
 * @param uriHosts the host of each URI with its port; an empty text for a URI without a host
 */
public record AlternativeNames(
        ByteString der, List<String> dnsNames, List<String> emails, List<String> uriHosts, List<ByteString> addresses) {
    static final int EMAIL = 0x81;
    static final int DNS = 0x82;
    static final int URI = 0x86;
    static final int ADDRESS = 0x87;

    private static final String LABEL = "[a-z0-9_][a-z0-9_-]*";
    private static final Pattern HOST_NAME = Pattern.compile(LABEL + "(?:\\." + LABEL + ")*+\\.?");
    private static final Pattern NAME_IN_CERTIFICATE =
            Pattern.compile("(?:\\*\\.)?" + LABEL + "(?:\\." + LABEL + ")*+");

    static AlternativeNames of(ByteString der) throws RefusedException {
        AlternativeNames names =
                new AlternativeNames(der, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (DerCursor in = new DerCursor(der).enter(SEQUENCE); !in.isAtEnd(); ) {
            if (in.isAt(DNS)) {
                names.dnsNames.add(NameStrings.ascii(in.content(DNS)));
            } else if (in.isAt(EMAIL)) {
                names.emails.add(NameStrings.ascii(in.content(EMAIL)));
            } else if (in.isAt(URI)) {
                String host = UriSyntax.host(NameStrings.ascii(in.content(URI)));
                demand(HostSyntax.isDomain(host), "the host of a URI is malformed");
                names.uriHosts.add(host);
            } else if (in.isAt(ADDRESS)) {
                ByteString address = in.content(ADDRESS);
                demand(address.size() == 4 || address.size() == 16, "an IP address is malformed");
                names.addresses.add(address);
            } else {
                in.element();
            }
        }
        return names;
    }

    /**
     * Whether these names cover a host, as Go's {@code x509.VerifyHostname} judges. An IP address must be among the addresses, and a name among
     * the DNS names; there a first label of {@code *} stands for any one label. Names that are no host names must be equal but for capitals.
     *
     * @param host an IPv6 address may stand in brackets, and its zone does not count
     */
    public boolean hasHost(String host) {
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        String withoutZone = bare.split("%", 2)[0];
        boolean isAddress = HostSyntax.isIpv4(bare) || HostSyntax.isIpv6(withoutZone);
        return isAddress
                ? ipAddresses().contains(InetAddress.ofLiteral(withoutZone))
                : dnsNames.stream().anyMatch(name -> isSame(Ascii.toLowerCase(name), Ascii.toLowerCase(host)));
    }

    private static boolean isSame(String pattern, String host) {
        if (!HOST_NAME.matcher(host).matches()
                || !NAME_IN_CERTIFICATE.matcher(pattern).matches()) {
            return !host.isEmpty() && !host.equals(".") && pattern.equals(host);
        }
        String known = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
        int dot = known.indexOf('.');
        return pattern.startsWith("*")
                ? pattern.substring(1).equals(dot < 0 ? "" : known.substring(dot))
                : pattern.equals(known);
    }

    public List<InetAddress> ipAddresses() {
        return addresses.stream().map(AlternativeNames::address).toList();
    }

    private static InetAddress address(ByteString bytes) {
        try {
            return InetAddress.getByAddress(bytes.toByteArray());
        } catch (UnknownHostException e) {
            throw new IllegalStateException("the parser admits only addresses of 4 and 16 bytes", e);
        }
    }

    boolean hasMappedAddress() {
        return addresses.stream().anyMatch(AddressRanges::isMapped);
    }

    /** Whether Go 1.27 may refuse an email address that earlier versions accept under name constraints. */
    boolean hasAmbiguousEmail() {
        return emails.stream().anyMatch(email -> email.indexOf('@') != email.lastIndexOf('@'));
    }

    int count() {
        return dnsNames.size() + emails.size() + uriHosts.size() + addresses.size();
    }
}
