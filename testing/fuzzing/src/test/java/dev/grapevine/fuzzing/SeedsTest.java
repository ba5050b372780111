package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every target takes its seeds, and some of them spoiled a little. */
@Tag("full")
class SeedsTest {
    private static final int SPOILED = 3;

    static Stream<Named<Fuzzer.Source>> targets() {
        return Fuzzer.TARGETS.entrySet().stream().map(entry -> Named.of(entry.getKey(), entry.getValue()));
    }

    @ParameterizedTest
    @MethodSource("targets")
    void takesWhateverComes(Fuzzer.Source source) throws Exception {
        Target target = source.make();
        SplittableRandom random = new SplittableRandom(1);
        target.reader().read(ByteString.EMPTY);
        for (ByteString seed : target.seeds()) {
            target.reader().read(seed);
            for (int i = 0; i < SPOILED && !seed.isEmpty(); i++) {
                target.reader().read(spoiled(seed, random));
            }
        }
    }

    private static ByteString spoiled(ByteString seed, SplittableRandom random) {
        byte[] bytes = seed.toByteArray();
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
        return ByteString.copyFrom(bytes, 0, random.nextBoolean() ? bytes.length : random.nextInt(bytes.length));
    }
}
