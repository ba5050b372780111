package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.proto.health.Problem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FindingReferenceTest {
    @Test
    void theSiteHasACauseAndARemedyForEachFinding(@TempDir Path directory) throws IOException {
        String page = Files.readString(Checkout.path("docs/reference/findings.md"));
        Path copy = Files.writeString(directory.resolve("findings.md"), page);

        FindingReference.main(new String[] {copy.toString()});

        String site = Files.readString(copy);
        assertThat(site).startsWith(page);
        List<String> rows = site.substring(page.length())
                .lines()
                .filter(line -> line.startsWith("| `"))
                .toList();
        assertThat(rows).allMatch(row -> row.matches("\\| `[a-z_]+` \\|( [^|]+ \\|){4}"));
        assertThat(rows).anyMatch(row -> row.startsWith("| `damaged` | critical | **no** | The channel has "));
        assertThat(Problem.values())
                .extracting(problem -> "| `" + problem.of("", "").name() + "` |")
                .allMatch(cell -> rows.stream().anyMatch(row -> row.startsWith(cell)));
    }
}
