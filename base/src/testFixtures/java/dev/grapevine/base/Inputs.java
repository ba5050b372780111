package dev.grapevine.base;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The inputs for one try of a property, all determined by a seed. Ranges include both bounds.
 *
 * <p>Seed 0 gives every number and size its lower bound, and seed 1 its upper bound. After these, every tenth seed
 * gives only edge cases, and the other seeds mix edge cases with small and with evenly distributed values.
 */
public final class Inputs {
    private static final int DEFAULT_TRIES = 1000;
    private static final int DEFAULT_MAX_SIZE = 255;
    private static final int USUAL_SIZES = 24;
    private static final String SPECIAL_CHARACTERS = "\0\t\n\r \"'\\\177\u0085\u2028\ufffd\uffff";

    private final long seed;
    private final Random random;
    private final List<Object> drawn = new ArrayList<>();
    private int depth;

    /** Assertions that must hold for all inputs. */
    @FunctionalInterface
    public interface Property {
        void check(Inputs inputs) throws Exception;
    }

    private Inputs(long seed) {
        this.seed = seed;
        // Random alone starts with similar values for consecutive seeds.
        this.random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Checks the property with 1,000 seeds. */
    public static void forAll(Property property) {
        forAll(DEFAULT_TRIES, property);
    }

    /**
     * Checks the property with consecutive seeds from 0. The system property {@code property.seed} selects a single
     * seed. {@code property.tries} sets the number of seeds, which then start at {@code property.seed}.
     */
    public static void forAll(int tries, Property property) {
        forAll(tries, System.getProperties(), property);
    }

    static void forAll(int tries, Properties options, Property property) {
        long first = Long.parseLong(options.getProperty("property.seed", "0"));
        String unlessSet = options.containsKey("property.seed") ? "1" : Integer.toString(tries);
        long count = Long.parseLong(options.getProperty("property.tries", unlessSet));
        if (count < 1) {
            throw new IllegalArgumentException("property.tries must be at least 1, but is " + count);
        }
        for (long done = 0; done < count; done++) {
            Inputs inputs = new Inputs(first + done);
            try {
                property.check(inputs);
            } catch (Throwable failure) {
                List<String> shown = inputs.drawn.stream().map(Inputs::show).toList();
                throw new AssertionError(
                        "The property fails with -Dproperty.seed=" + inputs.seed + " and the inputs " + shown + ": "
                                + failure,
                        failure);
            }
        }
    }

    /** Makes one input out of several others. A failure shows the result and not its parts. */
    public <T> T composed(Supplier<T> generator) {
        depth++;
        T value = generator.get();
        depth--;
        if (depth == 0) {
            drawn.add(value);
        }
        return value;
    }

    /** Chooses each position with equal probability, so a repeated value is more frequent. */
    public <T> T oneOf(List<T> values) {
        return composed(() -> values.get(random.nextInt(values.size())));
    }

    public boolean bool() {
        return oneOf(List.of(false, true));
    }

    public int integer(int min, int max) {
        return (int) longValue(min, max);
    }

    public byte byteValue() {
        return (byte) longValue(Byte.MIN_VALUE, Byte.MAX_VALUE);
    }

    public long longValue() {
        return longValue(Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public long longValue(long min, long max) {
        return bigInteger(BigInteger.valueOf(min), BigInteger.valueOf(max)).longValueExact();
    }

    public BigInteger bigInteger(BigInteger min, BigInteger max) {
        return composed(() -> {
            if (wantsBound()) {
                return seed == 0 ? min : max;
            }
            if (wantsEdgeCase()) {
                return edgeCase(min, max);
            }
            if (random.nextBoolean()) {
                return uniform(min, max);
            }
            BigInteger smallest = BigInteger.ZERO.max(min).min(max);
            int bits = random.nextInt(max.subtract(min).bitLength() + 1);
            BigInteger reach = BigInteger.ONE.shiftLeft(bits);
            BigInteger nearMin = min.max(smallest.subtract(reach));
            BigInteger nearMax = max.min(smallest.add(reach));
            return uniform(nearMin, nearMax);
        });
    }

    public byte[] bytes() {
        return bytes(DEFAULT_MAX_SIZE);
    }

    public byte[] bytes(int maxSize) {
        return composed(() -> {
            byte[] bytes = new byte[size(0, maxSize)];
            for (int index = 0; index < bytes.length; index++) {
                bytes[index] = byteValue();
            }
            return bytes;
        });
    }

    /** Gives up to 255 characters of the Basic Multilingual Plane, without surrogates. */
    public String text() {
        return composed(() -> {
            char[] text = new char[size(0, DEFAULT_MAX_SIZE)];
            for (int index = 0; index < text.length; index++) {
                text[index] = character();
            }
            return new String(text);
        });
    }

    public <T> List<T> list(Supplier<T> element) {
        return list(0, DEFAULT_MAX_SIZE, element);
    }

    public <T> List<T> list(int minSize, int maxSize, Supplier<T> element) {
        return composed(
                () -> Stream.generate(element).limit(size(minSize, maxSize)).toList());
    }

    public <T> Set<T> set(Supplier<T> element) {
        return set(0, DEFAULT_MAX_SIZE, element);
    }

    /** Gives a set, which stays smaller than its chosen size if the elements repeat too often. */
    public <T> Set<T> set(int minSize, int maxSize, Supplier<T> element) {
        return composed(() -> {
            int size = size(minSize, maxSize);
            Set<T> set = new LinkedHashSet<>();
            for (int attempt = 0; set.size() < size && attempt < 4 * size; attempt++) {
                set.add(element.get());
            }
            return set;
        });
    }

    private int size(int min, int max) {
        if (wantsBound()) {
            return seed == 0 ? min : max;
        }
        if (wantsEdgeCase()) {
            return edgeCase(BigInteger.valueOf(min), BigInteger.valueOf(max)).intValueExact();
        }
        int limit = random.nextInt(20) == 0 ? max : Math.min(max, min + USUAL_SIZES);
        return random.nextInt(min, limit + 1);
    }

    private char character() {
        if (wantsEdgeCase()) {
            return SPECIAL_CHARACTERS.charAt(random.nextInt(SPECIAL_CHARACTERS.length()));
        }
        char character = (char) random.nextInt(random.nextBoolean() ? 0x80 : 0x10000);
        return Character.isSurrogate(character) ? character() : character;
    }

    private boolean wantsBound() {
        return depth == 1 && (seed == 0 || seed == 1);
    }

    private boolean wantsEdgeCase() {
        return seed % 10 == 2 || random.nextInt(10) == 0;
    }

    private BigInteger edgeCase(BigInteger min, BigInteger max) {
        BigInteger candidate = switch (random.nextInt(3)) {
            case 0 -> min.add(BigInteger.valueOf(random.nextInt(2)));
            case 1 -> max.subtract(BigInteger.valueOf(random.nextInt(2)));
            default -> BigInteger.valueOf(random.nextInt(-2, 3));
        };
        return candidate.max(min).min(max);
    }

    private BigInteger uniform(BigInteger min, BigInteger max) {
        BigInteger count = max.subtract(min).add(BigInteger.ONE);
        return min.add(new BigInteger(count.bitLength() + 16, random).mod(count));
    }

    private static String show(Object input) {
        if (input instanceof byte[] bytes) {
            return "0x" + HexFormat.of().formatHex(bytes);
        }
        return input instanceof String text ? '"' + Printable.of(text) + '"' : input.toString();
    }
}
