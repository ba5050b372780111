package dev.grapevine.ledger.query;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.document.Json;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads the Erlang terms of a bookmark, which comes from a client. Its methods throw {@link IllegalArgumentException} or {@link
 * BufferUnderflowException} for anything that {@link TermWriter} or a newer Erlang would not write.
 */
final class TermReader {
    /** OTP 26 and later write atoms with these tags. */
    private static final int UTF8_ATOM = 0x76;

    private static final int SHORT_UTF8_ATOM = 0x77;
    private static final int MAX_DEPTH = 200;

    private final ByteBuffer bytes;

    TermReader(ByteBuffer bytes) {
        this.bytes = bytes;
    }

    /** Reads a list of pairs, each of an atom and a JSON value. */
    Map<String, Json> properties() {
        Map<String, Json> properties = new HashMap<>();
        require(nextByte() == TermWriter.LIST);
        for (int left = bytes.getInt(); left > 0; left--) {
            require(nextByte() == TermWriter.TUPLE && nextByte() == 2);
            properties.put(atom(nextByte()), value(0));
        }
        require(nextByte() == TermWriter.NIL);
        return properties;
    }

    private Json value(int depth) {
        require(depth < MAX_DEPTH);
        int tag = nextByte();
        return switch (tag) {
            case TermWriter.BINARY -> new Json.Text(text(bytes.getInt()));
            case TermWriter.BYTE -> new Json.Whole(nextByte());
            case TermWriter.INTEGER -> new Json.Whole(bytes.getInt());
            case TermWriter.BIG_INTEGER -> bigInteger();
            case TermWriter.FLOAT -> real(bytes.getDouble());
            case TermWriter.NIL -> new Json.Array(List.of());
            case TermWriter.BYTE_LIST -> byteList();
            case TermWriter.LIST -> list(depth);
            case TermWriter.TUPLE -> object(depth);
            default -> literal(atom(tag));
        };
    }

    private String atom(int tag) {
        require(tag == TermWriter.ATOM || tag == UTF8_ATOM || tag == SHORT_UTF8_ATOM);
        return text(tag == SHORT_UTF8_ATOM ? nextByte() : bytes.getChar());
    }

    private static Json literal(String atom) {
        return switch (atom) {
            case "null" -> Json.Literal.NULL;
            case "false" -> Json.Literal.FALSE;
            case "true" -> Json.Literal.TRUE;
            default -> throw new IllegalArgumentException();
        };
    }

    private static Json real(double value) {
        require(Double.isFinite(value));
        return new Json.Real(value);
    }

    private String text(int size) {
        require(size >= 0 && size <= bytes.remaining());
        ByteString text = ByteString.copyFrom(bytes, size);
        require(text.isValidUtf8());
        return text.toStringUtf8();
    }

    private Json bigInteger() {
        byte[] magnitude = new byte[nextByte()];
        int sign = nextByte() == 0 ? 1 : -1;
        for (int index = magnitude.length - 1; index >= 0; index--) {
            magnitude[index] = bytes.get();
        }
        return new Json.Whole(new BigInteger(sign, magnitude));
    }

    private Json byteList() {
        List<Json> elements = new ArrayList<>();
        for (int left = bytes.getChar(); left > 0; left--) {
            elements.add(new Json.Whole(nextByte()));
        }
        return new Json.Array(elements);
    }

    private Json list(int depth) {
        List<Json> elements = new ArrayList<>();
        for (int left = bytes.getInt(); left > 0; left--) {
            elements.add(value(depth + 1));
        }
        require(nextByte() == TermWriter.NIL);
        return new Json.Array(elements);
    }

    private Json object(int depth) {
        require(nextByte() == 1);
        Map<String, Json> members = new LinkedHashMap<>();
        int tag = nextByte();
        if (tag == TermWriter.LIST) {
            for (int left = bytes.getInt(); left > 0; left--) {
                require(nextByte() == TermWriter.TUPLE && nextByte() == 2 && nextByte() == TermWriter.BINARY);
                members.put(text(bytes.getInt()), value(depth + 1));
            }
            tag = nextByte();
        }
        require(tag == TermWriter.NIL);
        return new Json.Members(members);
    }

    private int nextByte() {
        return bytes.get() & 0xff;
    }

    static void require(boolean condition) {
        if (!condition) {
            throw new IllegalArgumentException();
        }
    }
}
