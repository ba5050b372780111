package dev.grapevine.ledger.access;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.wire.FieldSpan;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * An immutable list of a transaction's reads, writes or arguments. Any client can get millions of tiny elements into a block, whose objects would
 * take twenty times their size. So a long list keeps only offsets, and parses an element whenever it is asked for.
 */
final class ElementList<T> extends AbstractList<T> implements RandomAccess {
    /** A list of up to this many elements keeps their objects. */
    private static final int SHORT = 1_000;

    /** Visits each element with the name of its chaincode, and returns false if the visitor does or a message is malformed. */
    @FunctionalInterface
    interface Walk {
        boolean visit(BiPredicate<FieldSpan, FieldSpan> visitor);
    }

    /** Returns null for a malformed element. */
    @FunctionalInterface
    interface Reader<T> {
        @Nullable
        T read(String chaincode, ByteString element);
    }

    /** The name of a chaincode with its offset. It is decoded once for all of its elements, since it may be huge. */
    private record Name(int field, String text) {
        Name at(int other, FieldSpan message) {
            return other == field
                    ? this
                    : new Name(other, message.valueAt(other).toStringUtf8());
        }
    }

    private static final Name NO_NAME = new Name(FieldSpan.ABSENT.field(), "");

    private final FieldSpan message;
    private final Reader<T> reader;
    private final int[] chaincodes;
    private final int[] elements;
    private int size;
    private volatile Name lastName = NO_NAME;

    private ElementList(FieldSpan message, Reader<T> reader, int capacity) {
        this.message = message;
        this.reader = reader;
        this.chaincodes = new int[capacity];
        this.elements = new int[capacity];
    }

    /** Returns the elements that a walk finds in a message, or none if any of them is malformed. */
    static <T> List<T> of(FieldSpan message, Walk walk, Reader<T> reader) {
        List<T> first = new ArrayList<>();
        int[] count = {0};
        Name[] name = {NO_NAME};
        boolean isWellFormed = walk.visit((chaincode, element) -> {
            name[0] = name[0].at(chaincode.field(), message);
            T value = reader.read(name[0].text(), element.bytes());
            if (value != null && ++count[0] <= SHORT) {
                first.add(value);
            }
            return value != null;
        });
        if (!isWellFormed || count[0] <= SHORT) {
            return isWellFormed ? List.copyOf(first) : List.of();
        }
        ElementList<T> list = new ElementList<>(message, reader, count[0]);
        boolean unused = walk.visit(list::note);
        return list;
    }

    private boolean note(FieldSpan chaincode, FieldSpan element) {
        chaincodes[size] = chaincode.field();
        elements[size++] = element.field();
        return true;
    }

    @Override
    public T get(int index) {
        Name name = lastName.at(chaincodes[index], message);
        lastName = name;
        return Objects.requireNonNull(reader.read(name.text(), message.valueAt(elements[index])));
    }

    @Override
    public int size() {
        return size;
    }
}
