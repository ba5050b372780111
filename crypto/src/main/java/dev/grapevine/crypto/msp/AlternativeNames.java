package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.names.AddressRanges;
import dev.grapevine.crypto.names.HostSyntax;
import dev.grapevine.crypto.names.UriSyntax;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.util.ArrayList;
import java.util.List;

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
