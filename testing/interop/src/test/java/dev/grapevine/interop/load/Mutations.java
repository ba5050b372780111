package dev.grapevine.interop.load;

import com.google.protobuf.ByteString;
import java.util.Random;

/** Small random changes of bytes. */
final class Mutations {
    private static final int[] REMARKABLE = {0, 1, 0x7f, 0x80, 0xff};

    private final Random random;

    Mutations(Random random) {
        this.random = random;
    }

    /** The bytes with one change, or some. */
    ByteString of(ByteString original) {
        ByteString mutated = original;
        do {
            mutated = once(mutated);
        } while (random.nextInt(4) == 0);
        return mutated;
    }

    private ByteString once(ByteString original) {
        int at = random.nextInt(original.size() + 1);
        ByteString before = original.substring(0, at);
        ByteString behind = original.substring(at);
        ByteString rest = behind.isEmpty() ? behind : behind.substring(1);
        return switch (random.nextInt(7)) {
            case 0 -> before.concat(single(random.nextInt())).concat(rest);
            case 1 ->
                before.concat(single(REMARKABLE[random.nextInt(REMARKABLE.length)]))
                        .concat(rest);
            case 2 ->
                behind.isEmpty()
                        ? before
                        : before.concat(single(behind.byteAt(0) ^ (1 << random.nextInt(Byte.SIZE))))
                                .concat(rest);
            case 3 -> before.concat(rest);
            case 4 -> before.concat(single(random.nextInt())).concat(behind);
            case 5 -> before.concat(original.substring(random.nextInt(original.size() + 1)));
            default -> original.concat(before.substring(random.nextInt(at + 1)));
        };
    }

    private static ByteString single(int value) {
        return ByteString.copyFrom(new byte[] {(byte) value});
    }
}
