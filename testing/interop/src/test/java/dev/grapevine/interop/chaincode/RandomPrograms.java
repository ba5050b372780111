package dev.grapevine.interop.chaincode;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Programs for {@link TwinContract} that stay within the keys of one client, so that the transactions of different clients do not conflict.
 *
 * @param prefix what all keys of the client begin with
 * @param keyPolicy a policy for single keys that the endorsers satisfy, in base64
 */
record RandomPrograms(Random random, String prefix, String keyPolicy) {
    static final int OPERATIONS = 20;

    /** Enough for ranges to take more than one batch of 100 results. */
    private static final int KEYS = 250;

    /** UTF-8 and UTF-16 sort the last two in different orders. */
    private static final List<String> ENDINGS = List.of("", "", "", "é", "\uFF5E", "\uD83D\uDE00");

    /** Writes all keys that have no ending. */
    String fill() {
        return IntStream.range(0, KEYS)
                .mapToObj(number -> "put," + prefix + number + "," + value())
                .collect(Collectors.joining("\n"));
    }

    /** @param callee another chaincode that runs such programs */
    String next(String callee) {
        // After a page or a private range writes are refused, so most programs have neither.
        boolean reading = random.nextInt(5) == 0;
        return Stream.generate(() -> reading && random.nextInt(4) == 0
                        ? readOnlyQuery()
                        : random.nextInt(15) == 0
                                ? "call," + callee + "," + operation().replace(',', '|')
                                : operation())
                .limit(OPERATIONS)
                .collect(Collectors.joining("\n"));
    }

    private String readOnlyQuery() {
        return (random.nextBoolean() ? "page," : "secrets,") + range();
    }

    private String operation() {
        return switch (random.nextInt(20)) {
            case 0, 1, 2, 3 -> "put," + key() + "," + value();
            case 4 -> "delete," + key();
            case 5, 6, 7 -> "get," + key();
            case 8 -> "range," + range();
            case 9 -> "history," + key() + "," + (1 + random.nextInt(5));
            case 10 -> "tag," + prefix + "," + key();
            case 11 -> "tags," + prefix + "," + (1 + random.nextInt(60));
            case 12 -> "guard," + key() + "," + keyPolicy;
            case 13 -> "policy," + key();
            case 14, 15 -> "keep," + secret() + "," + value();
            case 16 -> (random.nextInt(3) == 0 ? "purge," : "forget,") + secret();
            case 17 -> "recall," + secret();
            case 18 -> "hash," + secret();
            default -> "event," + key() + "," + value();
        };
    }

    private String range() {
        return key() + "," + (random.nextBoolean() ? key() : prefix + "~") + "," + (1 + random.nextInt(150));
    }

    private String key() {
        return prefix + random.nextInt(KEYS) + ENDINGS.get(random.nextInt(ENDINGS.size()));
    }

    private String secret() {
        return prefix + random.nextInt(10) + ENDINGS.get(random.nextInt(ENDINGS.size()));
    }

    private String value() {
        return Long.toHexString(random.nextLong());
    }
}
