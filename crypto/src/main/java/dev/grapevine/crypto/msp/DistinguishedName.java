package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.SET;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The name of a subject or an issuer.
 *
 * @param der the name as it came, since names are compared by their bytes
 * @param attributes those of its attributes that are strings, in the order of their encoding
 * @param hasOtherValues whether an attribute is no string, which Go refuses before 1.27
 */
record DistinguishedName(ByteString der, List<Attribute> attributes, boolean hasOtherValues) {
    private static final Map<String, String> TYPES = Map.of(
            "2.5.4.3", "CN",
            "2.5.4.5", "SERIALNUMBER",
            "2.5.4.6", "C",
            "2.5.4.7", "L",
            "2.5.4.8", "ST",
            "2.5.4.9", "STREET",
            "2.5.4.10", "O",
            "2.5.4.11", "OU",
            "1.2.840.113549.1.9.1", "E");

    /** @param type the usual abbreviation, or else the object identifier */
    record Attribute(String type, String value) {}

    static DistinguishedName of(ByteString der) throws RefusedException {
        List<Attribute> attributes = new ArrayList<>();
        boolean hasOtherValues = false;
        for (DerCursor name = new DerCursor(der).enter(SEQUENCE); !name.isAtEnd(); ) {
            for (DerCursor set = name.enter(SET); !set.isAtEnd(); ) {
                DerCursor attribute = set.enter(SEQUENCE);
                String type = attribute.dottedIdentifier();
                Optional<String> value = NameStrings.decodeAny(attribute.element(), false);
                value.ifPresent(text -> attributes.add(new Attribute(TYPES.getOrDefault(type, type), text)));
                hasOtherValues |= value.isEmpty();
            }
        }
        return new DistinguishedName(der, List.copyOf(attributes), hasOtherValues);
    }

    List<String> organizationalUnits() {
        return values("OU").toList();
    }

    /** The last of several common names counts. */
    String commonName() {
        return values("CN").reduce("", (earlier, later) -> later);
    }

    private Stream<String> values(String type) {
        return attributes.stream().filter(each -> each.type.equals(type)).map(Attribute::value);
    }

    @Override
    public String toString() {
        return Printable.of(
                attributes.stream().map(each -> each.type + "=" + each.value).collect(Collectors.joining(",")));
    }
}
