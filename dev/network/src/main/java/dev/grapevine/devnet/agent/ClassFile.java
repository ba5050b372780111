package dev.grapevine.devnet.agent;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Edits a class file without moving any instruction, so that its jumps and stack maps stay valid. */
final class ClassFile {
    private static final int POOL_COUNT_OFFSET = 8;
    private static final int UTF8 = 1;
    private static final int LONG = 5;
    private static final int DOUBLE = 6;
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int NAME_AND_TYPE = 12;
    private static final byte PUTFIELD = (byte) 0xb5;
    private static final byte INVOKESTATIC = (byte) 0xb8;

    /** The size of a constant by its tag, without the bytes of a text (JVMS 4.4). */
    private static final int[] SIZES = {0, 3, 0, 5, 5, 9, 9, 3, 3, 5, 5, 5, 5, 0, 0, 4, 3, 5, 5, 3, 3};

    private final byte[] bytes;
    private final ByteBuffer file;

    /** The offset of each constant, or zero for an unused index. */
    private final int[] offsets;

    private final int poolEnd;
    private final ByteArrayOutputStream added = new ByteArrayOutputStream();
    private int count;

    ClassFile(byte[] original) {
        bytes = original.clone();
        file = ByteBuffer.wrap(bytes);
        count = file.getChar(POOL_COUNT_OFFSET);
        offsets = new int[count];
        int at = POOL_COUNT_OFFSET + 2;
        int index = 1;
        while (index < count) {
            int tag = bytes[at];
            offsets[index] = at;
            at += SIZES[tag] + (tag == UTF8 ? file.getChar(at + 1) : 0);
            index += tag == LONG || tag == DOUBLE ? 2 : 1;
        }
        poolEnd = at;
    }

    /** Points the calls of a static method at the method with the same name in another class. */
    void redirectCalls(String owner, String method, String target) {
        int index = find(METHOD, owner, method);
        if (index > 0) {
            file.putChar(offsets[index] + 1, (char) add(CLASS, addText(target)));
        }
    }

    /**
     * Replaces the assignments to a field with calls of a static method, which gets the object and the value. It searches for the three bytes
     * of the instruction without decoding the methods, so it is only fit for a known class.
     */
    void redirectAssignments(String owner, String field, String target, String method) {
        int index = find(FIELD, owner, field);
        if (index == 0) {
            return;
        }
        int signature = add(NAME_AND_TYPE, addText(method), addText("(Ljava/lang/Object;Ljava/lang/Object;)V"));
        int replacement = add(METHOD, add(CLASS, addText(target)), signature);
        for (int at = poolEnd; at < bytes.length - 2; at++) {
            if (bytes[at] == PUTFIELD && file.getChar(at + 1) == index) {
                file.put(at, INVOKESTATIC).putChar(at + 1, (char) replacement);
            }
        }
    }

    /** Returns the changed file, or null if nothing has changed. */
    byte @Nullable [] changed() {
        if (added.size() == 0) {
            return null;
        }
        byte[] result = new byte[bytes.length + added.size()];
        ByteBuffer.wrap(result)
                .put(bytes, 0, poolEnd)
                .put(added.toByteArray())
                .put(bytes, poolEnd, bytes.length - poolEnd)
                .putChar(POOL_COUNT_OFFSET, (char) count);
        return result;
    }

    /** Returns the index of the reference to a member, or zero. */
    private int find(int tag, String owner, String member) {
        for (int index = 1; index < offsets.length; index++) {
            int at = offsets[index];
            if (at > 0
                    && bytes[at] == tag
                    && name(at + 3).equals(member)
                    && name(at + 1).equals(owner)) {
                return index;
            }
        }
        return 0;
    }

    /** Follows the reference at an offset to a class or a member, and returns its name. */
    private String name(int reference) {
        int text = offsets[file.getChar(offsets[file.getChar(reference)] + 1)];
        return new String(bytes, text + SIZES[UTF8], file.getChar(text + 1), StandardCharsets.ISO_8859_1);
    }

    private int addText(String ascii) {
        int index = add(UTF8, ascii.length());
        added.writeBytes(ascii.getBytes(StandardCharsets.US_ASCII));
        return index;
    }

    /** Appends a constant whose fields have two bytes each, and returns its index. */
    private int add(int tag, int... fields) {
        added.write(tag);
        for (int field : fields) {
            added.write(field >> Byte.SIZE);
            added.write(field);
        }
        return count++;
    }
}
