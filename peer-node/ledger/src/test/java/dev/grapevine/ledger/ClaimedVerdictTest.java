package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;

class ClaimedVerdictTest {
    private static ClaimedVerdict verdict(String codes, String commitHash) {
        return new ClaimedVerdict(ByteString.fromHex(codes), ByteString.fromHex(commitHash));
    }

    @Test
    void aCommitHashThatEitherSideLacksIsNoDifference() {
        assertThat(verdict("00", "aa").differences(verdict("00", ""))).isEmpty();
        assertThat(verdict("00", "").differences(verdict("00", "aa"))).isEmpty();
        assertThat(verdict("00", "aa").differences(verdict("00", "bb"))).hasSize(1);
    }

    @Test
    void theFirstDifferentCodeIsNotOneThatGoPeersChooseAtRandom() {
        assertThat(verdict("0a00", "").firstDifferentCode(verdict("1963", ""), "a", "b"))
                .isEqualTo("transaction 1 is VALID at a and code 99 at b");
    }
}
