package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.BOOLEAN;
import static dev.grapevine.crypto.sign.DerCursor.OCTET_STRING;
import static dev.grapevine.crypto.sign.DerCursor.SEQUENCE;
import static dev.grapevine.crypto.sign.DerCursor.demand;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the fields of an ASN.1 structure as Go's {@code encoding/asn1} does, which Fabric uses for revocation lists, for PSS parameters and
 * for rewriting a certificate. Unlike the certificate parser's {@link DerCursor}, it knows tags of several bytes, and it examines the header of
 * whatever stands in the place of an optional field.
 */
final class Asn1Reader {
    private static final int LONG_TAG = 0x1f;
    private static final int CONSTRUCTED = 0x20;
    private static final int CONTEXT = 0x80;

    private final ByteString bytes;
    private int position;

    /** @param tag the first byte of the tag */
    private record Header(int tag, int contentStart, long length) {}

    /** An extension of a certificate, of a revocation list or of one of its entries. */
    record Extension(String oid, ByteString value) {}

    /**
     * An X.509 AlgorithmIdentifier.
     *
     * @param parameters the encoded value that follows the object identifier; empty if there is none
     */
    record AlgorithmId(String oid, ByteString parameters) {
        static final ByteString NULL = ByteString.fromHex("0500");

        /** Reads the content of the sequence in a certificate, and ignores what follows the parameters. */
        static AlgorithmId of(ByteString content) throws RefusedException {
            DerCursor in = new DerCursor(content);
            String oid = in.dottedIdentifier();
            return new AlgorithmId(oid, in.isAtEnd() ? ByteString.EMPTY : in.element());
        }

        boolean hasNoParameters() {
            return parameters.isEmpty() || parameters.equals(NULL);
        }
    }

    Asn1Reader(ByteString bytes) {
        this.bytes = bytes;
    }

    boolean isAtEnd() {
        return position == bytes.size();
    }

    boolean isAt(int tag) throws RefusedException {
        return !isAtEnd() && header(position).tag == tag;
    }

    private Header header(int start) throws RefusedException {
        int at = start;
        int tag = byteAt(at++);
        if ((tag & LONG_TAG) == LONG_TAG) {
            demand(byteAt(at) != 0x80, "a tag is not in its shortest form");
            long number = 0;
            do {
                number = (number << 7) | (byteAt(at) & 0x7f);
                demand(number <= Integer.MAX_VALUE, "a tag is too large");
            } while (byteAt(at++) >= 0x80);
            demand(number >= LONG_TAG, "a tag is not in its shortest form");
        }
        int first = byteAt(at++);
        if (first < 0x80) {
            return new Header(tag, at, first);
        }
        long length = 0;
        for (int digits = first & 0x7f; digits > 0; digits--) {
            length = (length << Byte.SIZE) | byteAt(at++);
            demand(length > 0 && length <= Integer.MAX_VALUE, "a length is malformed");
        }
        demand(length >= 0x80, "a length is not in its shortest form");
        return new Header(tag, at, length);
    }

    private int byteAt(int at) throws RefusedException {
        demand(at < bytes.size(), "a value is truncated");
        return bytes.byteAt(at) & 0xff;
    }

    /** Takes the next value, of whatever tag, with its header. */
    ByteString element() throws RefusedException {
        int start = position;
        Header header = header(start);
        demand(header.length <= bytes.size() - header.contentStart, "a value is truncated");
        position = header.contentStart + (int) header.length;
        return bytes.substring(start, position);
    }

    /** Takes the next value, and returns a cursor that reads it. */
    DerCursor value() throws RefusedException {
        return new DerCursor(element());
    }

    Asn1Reader enter(int tag) throws RefusedException {
        return new Asn1Reader(value().content(tag));
    }

    /**
     * Steps into an explicit tag if it is next and wraps a value with the inner tag. Go ignores the wrapper's length, so the caller takes the
     * wrapped value from this reader, and the next field follows directly.
     */
    boolean stepsInto(int number, int innerTag) throws RefusedException {
        if (isAtEnd()) {
            return false;
        }
        Header wrapper = header(position);
        boolean named = (wrapper.tag & ~CONSTRUCTED) == (CONTEXT | number);
        demand(wrapper.contentStart < bytes.size() && !(named && wrapper.length == 0), "an explicit tag is empty");
        boolean present =
                wrapper.tag == (CONTEXT | CONSTRUCTED | number) && header(wrapper.contentStart).tag == innerTag;
        if (present) {
            position = wrapper.contentStart;
        }
        return present;
    }

    AlgorithmId algorithm() throws RefusedException {
        Asn1Reader in = enter(SEQUENCE);
        String oid = in.value().dottedIdentifier();
        return new AlgorithmId(oid, in.isAtEnd() ? ByteString.EMPTY : in.element());
    }

    List<Extension> extensions() throws RefusedException {
        List<Extension> extensions = new ArrayList<>();
        for (Asn1Reader all = enter(SEQUENCE); !all.isAtEnd(); ) {
            Asn1Reader in = all.enter(SEQUENCE);
            String oid = in.value().dottedIdentifier();
            if (in.isAt(BOOLEAN)) {
                in.value().flag();
            }
            extensions.add(new Extension(oid, in.value().content(OCTET_STRING)));
        }
        return extensions;
    }
}
