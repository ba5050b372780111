package dev.grapevine.data;

import dev.grapevine.data.VirtualYear.Trouble;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code -Ddata.seeds=1000} tries more years than the normal suite. */
@Tag("slow")
@Tag("full")
class VirtualYearTest {
    @ParameterizedTest
    @EnumSource(names = {"RENEWALS", "REVOCATIONS", "CRASHES", "MONTHS_OFF", "CHURN"})
    void membersAgreeWithTheModelThroughOneKindOfTrouble(Trouble trouble) {
        new VirtualYear(1, List.of(trouble)).run();
    }

    @Test
    @Timeout(value = 1, unit = TimeUnit.DAYS)
    void membersAgreeWithTheModelThroughAllKinds() {
        LongStream.range(0, Long.getLong("data.seeds", 10))
                .forEach(seed -> new VirtualYear(seed, List.of(Trouble.values())).run());
    }
}
