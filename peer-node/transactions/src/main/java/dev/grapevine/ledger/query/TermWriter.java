package dev.grapevine.ledger.query;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import dev.grapevine.ledger.document.Json;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/** Writes Erlang's external term format as OTP 25 does. Bookmarks, and the names that CouchDB gives to indexes, are made of it. */
final class TermWriter implements Json.Visitor {
    static final int VERSION = 0x83;
    static final int COMPRESSED = 0x50;
    static final int FLOAT = 0x46;
    static final int BYTE = 0x61;
    static final int INTEGER = 0x62;
    static final int ATOM = 0x64;
    static final int TUPLE = 0x68;
    static final int NIL = 0x6a;
    static final int BYTE_LIST = 0x6b;
    static final int LIST = 0x6c;
    static final int BINARY = 0x6d;
    static final int BIG_INTEGER = 0x6e;

    private static final int LONGEST_BYTE_LIST = 0xffff;

    private final ByteArrayDataOutput bytes = ByteStreams.newDataOutput();

    /** The terms so far, without the version byte. */
    byte[] toByteArray() {
        return bytes.toByteArray();
    }

    /** Begins a tuple; its elements follow. */
    void tuple(int size) {
        bytes.write(TUPLE);
        bytes.write(size);
    }

    /** Begins a list that is not empty; its elements and {@link #endList} follow. */
    void list(int size) {
        bytes.write(LIST);
        bytes.writeInt(size);
    }

    void endList() {
        bytes.write(NIL);
    }

    void atom(String name) {
        bytes.write(ATOM);
        bytes.writeShort(name.length());
        bytes.write(name.getBytes(StandardCharsets.ISO_8859_1));
    }

    /** Begins a pair of an atom and a value; the value follows. */
    void property(String name) {
        tuple(2);
        atom(name);
    }

    @Override
    public void scalar(Json value) {
        if (value instanceof Json.Text text) {
            byte[] utf8 = text.value().getBytes(StandardCharsets.UTF_8);
            bytes.write(BINARY);
            bytes.writeInt(utf8.length);
            bytes.write(utf8);
        } else if (value instanceof Json.Whole whole) {
            integer(whole);
        } else if (value instanceof Json.Real real) {
            bytes.write(FLOAT);
            bytes.writeDouble(real.value());
        } else {
            atom(((Json.Literal) value).name().toLowerCase(Locale.ROOT));
        }
    }

    private void integer(Json.Whole whole) {
        BigInteger value = whole.value();
        if (isByte(whole)) {
            bytes.write(BYTE);
            bytes.write(value.intValue());
        } else if (value.bitLength() < Integer.SIZE) {
            bytes.write(INTEGER);
            bytes.writeInt(value.intValue());
        } else {
            BigInteger magnitude = value.abs();
            int size = (magnitude.bitLength() + 7) / Byte.SIZE;
            bytes.write(BIG_INTEGER);
            bytes.write(size);
            bytes.write(value.signum() < 0 ? 1 : 0);
            for (int index = 0; index < size; index++) {
                bytes.write(magnitude.shiftRight(index * Byte.SIZE).intValue());
            }
        }
    }

    private static boolean isByte(Json value) {
        return value instanceof Json.Whole whole
                && whole.value().signum() >= 0
                && whole.value().bitLength() <= Byte.SIZE;
    }

    /** An object is a tuple that holds a list of pairs. */
    @Override
    public boolean open(Json container) {
        int size;
        if (container instanceof Json.Members members) {
            tuple(1);
            size = members.byName().size();
        } else {
            List<Json> elements = ((Json.Array) container).elements();
            size = elements.size();
            if (size > 0 && size <= LONGEST_BYTE_LIST && elements.stream().allMatch(TermWriter::isByte)) {
                bytes.write(BYTE_LIST);
                bytes.writeShort(size);
                elements.forEach(
                        element -> bytes.write(((Json.Whole) element).value().intValue()));
                return false;
            }
        }
        if (size > 0) {
            list(size);
        }
        return true;
    }

    @Override
    public void name(String name) {
        tuple(2);
        scalar(new Json.Text(name));
    }

    @Override
    public void close(Json container) {
        endList();
    }
}
