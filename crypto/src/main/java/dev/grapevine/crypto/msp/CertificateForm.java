package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BIT_STRING;
import static dev.grapevine.crypto.sign.DerCursor.BOOLEAN;
import static dev.grapevine.crypto.sign.DerCursor.OCTET_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.SET;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The form of a certificate as Go's parser sees it, which decides who is a member to Fabric's peers. It refuses what other parsers let
 * pass, and it passes over what may follow the last part of a structure.
 *
 * @param signed the part that the issuer has signed, as it came
 * @param plain the whole certificate without what Go passes over; nearly always as it came
 */
record CertificateForm(ByteString signed, ByteString plain) {
    private static final int VERSION = 0xa0;
    private static final int ISSUER_ID = 0x81;
    private static final int SUBJECT_ID = 0x82;
    private static final int EXTENSIONS = 0xa3;

    private static final ByteString EC_KEY = ByteString.fromHex("2a8648ce3d0201");
    private static final byte UNCOMPRESSED = 4;

    /** @throws RefusedException if Go finds no certificate there */
    static CertificateForm of(ByteString der) throws RefusedException {
        DerCursor all = new DerCursor(der);
        DerCursor certificate = all.enter(SEQUENCE);
        demand(all.isAtEnd(), "the certificate has trailing data");
        ByteString signed = certificate.element(SEQUENCE);
        ByteString algorithm = certificate.content(SEQUENCE);
        ByteString content = content(new DerCursor(signed).enter(SEQUENCE), algorithm);
        ByteString signature = bits(certificate.bits());
        return new CertificateForm(
                signed,
                DerCursor.value(
                        SEQUENCE,
                        DerCursor.value(SEQUENCE, content)
                                .concat(DerCursor.value(SEQUENCE, algorithm(algorithm)))
                                .concat(signature)));
    }

    private static ByteString content(DerCursor in, ByteString outerAlgorithm) throws RefusedException {
        ByteString version = ByteString.EMPTY;
        int number = 1;
        if (in.isAt(VERSION)) {
            version = in.element(VERSION);
            number = version(new DerCursor(version).enter(VERSION));
        }
        ByteString serial = in.element(DerCursor.INTEGER);
        demand(new DerCursor(serial).integer().byteAt(0) >= 0, "its serial number is negative");
        ByteString algorithm = in.content(SEQUENCE);
        demand(algorithm.equals(outerAlgorithm), "inner and outer signature algorithm differ");
        ByteString content = version.concat(serial)
                .concat(DerCursor.value(SEQUENCE, algorithm(algorithm)))
                .concat(name(in.enter(SEQUENCE)))
                .concat(ValidityForm.of(in.enter(SEQUENCE)))
                .concat(name(in.enter(SEQUENCE)))
                .concat(key(in.enter(SEQUENCE)));
        if (number > 1) {
            content = content.concat(optional(in, ISSUER_ID)).concat(optional(in, SUBJECT_ID));
        }
        return number == 3 && in.isAt(EXTENSIONS)
                ? content.concat(DerCursor.value(
                        EXTENSIONS, extensions(in.enter(EXTENSIONS).enter(SEQUENCE))))
                : content;
    }

    private static int version(DerCursor in) throws RefusedException {
        ByteString number = in.integer();
        demand(
                in.isAtEnd() && number.size() == 1 && number.byteAt(0) >= 0 && number.byteAt(0) < 3,
                "its version is invalid");
        return number.byteAt(0) + 1;
    }

    private static ByteString optional(DerCursor in, int tag) throws RefusedException {
        return in.isAt(tag) ? in.element() : ByteString.EMPTY;
    }

    /** The identifier and the parameters, if there are any. */
    private static ByteString algorithm(ByteString content) throws RefusedException {
        DerCursor in = new DerCursor(content);
        ByteString identifier = DerCursor.value(DerCursor.OBJECT_IDENTIFIER, in.identifier());
        return in.isAtEnd() ? identifier : identifier.concat(in.element());
    }

    private static ByteString name(DerCursor in) throws RefusedException {
        ByteString parts = ByteString.EMPTY;
        while (!in.isAtEnd()) {
            DerCursor set = in.enter(SET);
            ByteString attributes = ByteString.EMPTY;
            while (!set.isAtEnd()) {
                DerCursor attribute = set.enter(SEQUENCE);
                ByteString type = DerCursor.value(DerCursor.OBJECT_IDENTIFIER, attribute.identifier());
                ByteString text = attribute.element();
                demand(NameStrings.isReadable(text), "one of its names has a malformed string");
                attributes = attributes.concat(DerCursor.value(SEQUENCE, type.concat(text)));
            }
            parts = parts.concat(DerCursor.value(SET, attributes));
        }
        return DerCursor.value(SEQUENCE, parts);
    }

    private static ByteString key(DerCursor in) throws RefusedException {
        ByteString algorithm = algorithm(in.content(SEQUENCE));
        ByteString key = in.bits();
        boolean elliptic = new DerCursor(algorithm).identifier().equals(EC_KEY);
        demand(!elliptic || key.startsWith(ByteString.copyFrom(new byte[] {UNCOMPRESSED})), "its key is compressed");
        return DerCursor.value(SEQUENCE, DerCursor.value(SEQUENCE, algorithm).concat(bits(key)));
    }

    private static ByteString bits(ByteString bytes) {
        return DerCursor.value(BIT_STRING, ByteString.copyFrom(new byte[1]).concat(bytes));
    }

    private static ByteString extensions(DerCursor in) throws RefusedException {
        ByteString extensions = ByteString.EMPTY;
        Set<ByteString> seen = new HashSet<>();
        while (!in.isAtEnd()) {
            DerCursor extension = in.enter(SEQUENCE);
            ByteString identifier = extension.identifier();
            ByteString critical = optional(extension, BOOLEAN);
            boolean isCritical = !critical.isEmpty() && new DerCursor(critical).flag();
            ByteString value = extension.content(OCTET_STRING);
            demand(seen.add(identifier), "an extension occurs twice");
            ExtensionForm.check(identifier, isCritical, value);
            extensions = extensions.concat(DerCursor.value(
                    SEQUENCE,
                    DerCursor.value(DerCursor.OBJECT_IDENTIFIER, identifier)
                            .concat(critical)
                            .concat(DerCursor.value(OCTET_STRING, value))));
        }
        return DerCursor.value(SEQUENCE, extensions);
    }

    /** The two times in a certificate. Go reads some forms that other parsers do not, and none that stands for no date. */
    private static final class ValidityForm {
        private static final int UTC_TIME = 0x17;
        private static final int GENERALIZED_TIME = 0x18;

        private static final Pattern UTC = Pattern.compile("(\\d{10})(\\d\\d)?(Z|[+-]\\d{4})");
        private static final Pattern GENERALIZED = Pattern.compile("\\d{14}(Z|[+-]\\d{4})");
        private static final DateTimeFormatter FORMAT =
                DateTimeFormatter.ofPattern("uuuuMMddHHmmssXX", Locale.ROOT).withResolverStyle(ResolverStyle.STRICT);

        /** Two digits for a year stand for one before it. */
        private static final int CENTURY_ENDS = 50;

        private ValidityForm() {}

        /** Both times of the validity, in a form that every parser reads. */
        static ByteString of(DerCursor in) throws RefusedException {
            ByteString first = time(in);
            return DerCursor.value(SEQUENCE, first.concat(time(in)));
        }

        private static ByteString time(DerCursor in) throws RefusedException {
            boolean isShort = in.isAt(UTC_TIME);
            ByteString element = in.element(isShort ? UTC_TIME : GENERALIZED_TIME);
            String text = new DerCursor(element)
                    .content(isShort ? UTC_TIME : GENERALIZED_TIME)
                    .toStringUtf8();
            demand((isShort ? UTC : GENERALIZED).matcher(text).matches(), "a time is malformed");
            String whole = isShort ? century(text) + UTC.matcher(text).replaceFirst("$1") + seconds(text) : text;
            try {
                OffsetDateTime time = OffsetDateTime.parse(whole, FORMAT);
                demand(time.format(FORMAT).equals(whole), "a time is malformed");
                boolean usual = text.endsWith("Z") && (!isShort || text.length() == 13);
                return usual
                        ? element
                        : DerCursor.value(
                                GENERALIZED_TIME,
                                ByteString.copyFromUtf8(time.withOffsetSameInstant(ZoneOffset.UTC)
                                        .format(FORMAT)));
            } catch (DateTimeException e) {
                throw new RefusedException("malformed-certificate", "a time is invalid: " + text);
            }
        }

        private static String century(String text) {
            return Integer.parseInt(text.substring(0, 2)) < CENTURY_ENDS ? "20" : "19";
        }

        private static String seconds(String text) {
            String zone = text.substring(text.endsWith("Z") ? text.length() - 1 : text.length() - 5);
            return (text.length() - zone.length() == 12 ? text.substring(10, 12) : "00") + zone;
        }
    }
}
