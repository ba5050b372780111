package dev.grapevine.interop.coexistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;

class ChecksTest {
    @Test
    void findsAPeerThatIsBehind() {
        Checks.committed(5, Map.of(Seat.PEER0, 5L));
        assertFails(Outcome.Ending.NOT_COMMITTED, () -> Checks.committed(5, Map.of(Seat.PEER0, 5L, Seat.PEER1, 4L)));
    }

    @Test
    void findsABlockThatOnlyAPushCanHaveBrought() {
        Checks.lackNewestBlock(5, Map.of(Seat.PEER0, 4L));
        assertFails(
                Outcome.Ending.PUSHED_UNASKED, () -> Checks.lackNewestBlock(5, Map.of(Seat.PEER0, 4L, Seat.PEER1, 5L)));
    }

    @Test
    void findsADeadProcess() {
        Checks.alive(Map.of("test", ProcessHandle.current().pid()));
        assertFails(Outcome.Ending.PROCESS_DIED, () -> Checks.alive(Map.of("orderer", (long) Integer.MAX_VALUE)));
    }

    @Test
    void findsAnOrganisationWithoutAWorkingLeader() {
        Checks.ledByGoPeer(Set.of(Seat.PEER1, Seat.MEMBER));
        assertFails(Outcome.Ending.LEADS_WITHOUT_COMMITTING, () -> Checks.ledByGoPeer(Set.of(Seat.MEMBER)));
        assertFails(Outcome.Ending.LEADS_WITHOUT_COMMITTING, () -> Checks.ledByGoPeer(Set.of()));
    }

    @Test
    void findsAnotherHeaderTransactionOrValidationCode() {
        Block genesis = block(0, "configuration", 0);
        List<Block> witness = List.of(genesis, block(1, "a", 0));
        Checks.agree(Seat.PEER0, List.of(genesis), witness, true);
        Checks.agree(Seat.MEMBER, List.of(genesis, block(1, "a", 1)), witness, false);
        for (Block wrong : List.of(block(2, "a", 0), block(1, "b", 0), block(1, "a", 1))) {
            assertFails(
                    Outcome.Ending.LEDGERS_DIFFER,
                    () -> Checks.agree(Seat.PEER0, List.of(genesis, wrong), witness, true));
        }
        assertFails(Outcome.Ending.LEDGERS_DIFFER, () -> Checks.agree(Seat.PEER0, witness, List.of(genesis), true));
    }

    @Test
    void findsAMissingPrivateValue() {
        Checks.holdsValues(Seat.PEER0, Map.of("key", "value"), key -> "value");
        assertFails(
                Outcome.Ending.PRIVATE_VALUE_MISSING,
                () -> Checks.holdsValues(Seat.PEER0, Map.of("key", "value"), key -> ""));
    }

    private static Block block(long number, String transaction, int code) {
        Block.Builder block = Block.newBuilder();
        block.getHeaderBuilder().setNumber(number);
        block.getDataBuilder().addData(ByteString.copyFromUtf8(transaction));
        block.getMetadataBuilder()
                .addAllMetadata(
                        List.of(ByteString.EMPTY, ByteString.EMPTY, ByteString.copyFrom(new byte[] {(byte) code})));
        return block.build();
    }

    private static void assertFails(Outcome.Ending ending, Runnable check) {
        assertThatThrownBy(check::run)
                .isInstanceOfSatisfying(
                        Violation.class,
                        violation -> assertThat(violation.ending).isEqualTo(ending));
    }
}
