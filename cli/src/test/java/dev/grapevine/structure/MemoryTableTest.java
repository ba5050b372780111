package dev.grapevine.structure;

import static java.util.stream.Collectors.joining;

import dev.grapevine.base.Checkout;
import dev.grapevine.base.memory.Account;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/** Compares the manual's table of memory accounts with the declarations, and rewrites it with {@code -Dgenerate=true}. */
class MemoryTableTest {
    private static final Path PAGE = Checkout.path("docs/reference/memory.md");
    private static final String BEGIN =
            "<!-- Generated from dev.grapevine.base.memory.Account by MemoryTableTest. -->\n";
    private static final String HEADER =
            "\n| account | area | serves | limit | contents | when it is full |\n|---|---|---|---|---|---|\n";

    @Test
    void isUpToDate() throws IOException {
        GeneratedText.assertPart(
                PAGE,
                BEGIN,
                HEADER
                        + Arrays.stream(Account.values())
                                .map(MemoryTableTest::row)
                                .collect(joining()));
    }

    private static String row(Account account) {
        long largest = account.limit(Long.MAX_VALUE) >> 20;
        return "| `%s` | %s | %s | 1/%s%s | %s | %s |\n"
                .formatted(
                        account.label(),
                        account.area().name().toLowerCase(Locale.ROOT),
                        account.role() == Account.Role.CACHE
                                ? "both"
                                : account.role().name().toLowerCase(Locale.ROOT),
                        account.divisor(),
                        largest < Integer.MAX_VALUE ? ", at most " + largest + " MiB" : "",
                        account.contents(),
                        account.whenFull());
    }
}
