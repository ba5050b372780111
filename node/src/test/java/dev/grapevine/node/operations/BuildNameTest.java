package dev.grapevine.node.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Properties;
import org.junit.jupiter.api.Test;

class BuildNameTest {
    @Test
    void takesTheCommitOfTheCheckoutOrElseOfTheArchive() {
        String changed = "a".repeat(40) + "-dirty";
        String archived = "b".repeat(40);

        assertThat(commit(changed, archived)).isEqualTo(changed);
        assertThat(commit("", archived)).isEqualTo(archived);
        assertThat(commit("", "$Format:%H$")).isEqualTo("unknown");
    }

    @Test
    void printsTheDateOfTheCommitIfItIsKnown() {
        assertThat(printed("2027-01-04", "$Format:%cs$")).contains("a of 2027-01-04, directory format");
        assertThat(printed("", "2026-12-31")).contains("a of 2026-12-31, directory format");
        assertThat(printed("", "$Format:%cs$")).contains("a, directory format");
    }

    private static String printed(String checkoutDate, String archiveDate) {
        Properties recorded = new Properties();
        recorded.setProperty("checkout", "a".repeat(40));
        recorded.setProperty("checkout.date", checkoutDate);
        recorded.setProperty("archive.date", archiveDate);
        return BuildName.of(recorded).toString();
    }

    private static String commit(String checkout, String archive) {
        Properties recorded = new Properties();
        recorded.setProperty("checkout", checkout);
        recorded.setProperty("archive", archive);
        return BuildName.of(recorded).commit();
    }
}
