package dev.grapevine.laboratory.bench.rig;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.MVCC_READ_CONFLICT;
import static org.hyperledger.fabric.protos.peer.TxValidationCode.VALID;

import org.hyperledger.fabric.protos.peer.FilteredBlock;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CommitsTest {
    private final Commits commits = new Commits("peer3", 2);

    @BeforeEach
    void commitTheDefinition() {
        commits.add(block(1, VALID), 10);
    }

    @Test
    void validBlocksRaiseTheHeightAndKeepTheirTimes() {
        commits.add(block(2, VALID, VALID), 20);

        assertThat(commits.height()).isEqualTo(3);
        assertThat(commits.nanoTimeOf(2)).isEqualTo(20);
        assertThatThrownBy(() -> commits.nanoTimeOf(3)).hasMessage("peer3 has not reported block 3");
    }

    @Test
    void anInvalidTransactionFailsTheRunWhateverFollows() {
        commits.add(block(2, VALID, MVCC_READ_CONFLICT), 20);
        commits.add(block(3, VALID, VALID), 30);

        assertThatThrownBy(commits::height).hasMessage("peer3 marked a transaction of block 2 as MVCC_READ_CONFLICT");
    }

    @Test
    void aMissingBlockFailsTheRun() {
        commits.add(block(3, VALID, VALID), 20);

        assertThatThrownBy(commits::height).hasMessage("peer3 reported block 3 instead of block 2");
    }

    @Test
    void aBlockThatTheOrdererCutEarlyFailsTheRun() {
        commits.add(block(2, VALID), 20);

        assertThatThrownBy(commits::height).hasMessage("peer3 reported 1 transactions in block 2 instead of 2");
    }

    private static FilteredBlock block(long number, TxValidationCode... codes) {
        FilteredBlock.Builder block = FilteredBlock.newBuilder().setNumber(number);
        for (TxValidationCode code : codes) {
            block.addFilteredTransactionsBuilder().setTxValidationCode(code);
        }
        return block.build();
    }
}
