package dev.grapevine.junit;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.devnet.check.Finding;
import java.util.List;
import org.junit.jupiter.api.Test;

class FindingsGuardTest {
    private final List<Finding> findings = List.of(new Finding(
            Finding.Kind.WRITE_BEFORE_RICH_QUERY, "mychannel", "claims", "claim", "ab12", "it wrote first"));

    @Test
    void aSuiteThatAllowsAWriteAfterARichQueryAllowsOneBeforeIt() {
        assertThatCode(() -> new FindingsGuard(List.of(Finding.Kind.WRITE_AFTER_RICH_QUERY)).check(findings))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> new FindingsGuard(List.of()).check(findings)).hasMessageContaining("it wrote first");
    }
}
