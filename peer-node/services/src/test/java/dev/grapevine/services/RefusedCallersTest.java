package dev.grapevine.services;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Rejection;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Test;

class RefusedCallersTest {
    private final AtomicLong now = new AtomicLong();
    private final List<String> lines = new ArrayList<>();
    private final RefusedCallers callers = new RefusedCallers(now::get, lines::add);

    private void refuse(String organisation) {
        ByteString identity =
                SerializedIdentity.newBuilder().setMspid(organisation).build().toByteString();
        callers.report("lab", "peer/Propose", identity, new Rejection("revoked", ""));
    }

    @Test
    void aCallerWhoRepeatsItselfHidesNoOther() {
        for (int i = 0; i < 100; i++) {
            refuse("Loud");
        }
        refuse("Quiet");

        assertThat(lines)
                .containsExactly(
                        "mspId=Loud certificate=none channel=lab resource=peer/Propose reason=revoked",
                        "mspId=Quiet certificate=none channel=lab resource=peer/Propose reason=revoked omittedRefusals=99");
    }

    @Test
    void manyCallersShareALimitThatEndsWithItsMinute() {
        for (int i = 0; i < 100; i++) {
            refuse("Org" + i);
        }
        assertThat(lines).hasSize(RefusedCallers.MOST_LINES);

        now.addAndGet(RefusedCallers.WINDOW.toNanos());
        refuse("Org0");

        assertThat(lines).last().asString().startsWith("mspId=Org0").endsWith("omittedRefusals=80");
    }

    @Test
    void aCallersTextStaysShortAndOnOneLine() {
        refuse("a\nb" + "c".repeat(5000));

        assertThat(lines).singleElement().asString().doesNotContain("\n").hasSizeLessThan(500);
    }
}
