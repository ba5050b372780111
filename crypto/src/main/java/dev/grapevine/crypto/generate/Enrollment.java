package dev.grapevine.crypto.generate;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1PrintableString;
import org.bouncycastle.asn1.ASN1String;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.AttributeTypeAndValue;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;

/**
 * What Fabric CA states about an identity in its certificates.
 *
 * @param affiliation a path such as {@code org1.department1}; empty for the root
 * @param attributes the JSON of {@link CertificateAuthority#ATTRIBUTES}; if it is empty, the extension is left out
 */
public record Enrollment(String id, String type, String affiliation, ByteString attributes) {
    /** Returns the enrolment ID in a certificate, which is its common name. */
    public static String idOf(X509Certificate certificate) {
        return commonName(
                X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
    }

    static String commonName(X500Name name) {
        return values(name, BCStyle.CN).stream().reduce("", (earlier, later) -> later);
    }

    /** Returns the subject as Go encodes it, with all organisational units in one RDN. Of the requested name, the place and the organisation stay. */
    X500Name subject(X500Name requested) {
        X500NameBuilder name = new X500NameBuilder();
        for (ASN1ObjectIdentifier kept : List.of(BCStyle.C, BCStyle.ST, BCStyle.L, BCStyle.O)) {
            add(name, kept, values(requested, kept));
        }
        List<String> units = new ArrayList<>(List.of(type));
        Splitter.on('.').omitEmptyStrings().split(affiliation).forEach(units::add);
        add(name, BCStyle.OU, units);
        add(name, BCStyle.CN, List.of(id));
        add(name, BCStyle.SERIALNUMBER, values(requested, BCStyle.SERIALNUMBER));
        return name.build();
    }

    static List<String> values(X500Name name, ASN1ObjectIdentifier attribute) {
        return Stream.of(name.getRDNs())
                .flatMap(rdn -> Stream.of(rdn.getTypesAndValues()))
                .filter(each -> each.getType().equals(attribute) && each.getValue() instanceof ASN1String)
                .map(each -> ((ASN1String) each.getValue()).getString())
                .toList();
    }

    private static void add(X500NameBuilder name, ASN1ObjectIdentifier attribute, List<String> values) {
        if (!values.isEmpty()) {
            name.addMultiValuedRDN(values.stream()
                    .map(value -> new AttributeTypeAndValue(
                            attribute,
                            ASN1PrintableString.isPrintableString(value)
                                    ? new DERPrintableString(value)
                                    : new DERUTF8String(value)))
                    .toArray(AttributeTypeAndValue[]::new));
        }
    }
}
