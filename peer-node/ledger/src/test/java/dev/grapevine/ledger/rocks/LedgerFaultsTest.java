package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class LedgerFaultsTest {
    @ParameterizedTest
    @CsvSource({
        "'While open a file for appending: CURRENT: Too many open files', ulimit -n",
        "'While appending to file: 000004.log: No space left on device', free some space",
        "'While fdatasync: Input/output error', check the health of its disk",
        "'While pread: Input/output error', ledger repair",
    })
    void nameWhatIsMissingAndWhatToDo(String message, String remedy) {
        LedgerException fault = LedgerFaults.of(new ChannelId("lab"), Path.of("chain"), new RocksDBException(message));

        assertThat(fault).hasMessageContaining(message).hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "InvalidArgument, 'Found options incompatible with filesystem: IO error: While open a file for random read: chain/CURRENT'",
        "IOError, 'while open a file for lock: chain/LOCK'",
    })
    void aLackOfFileDescriptorsAtTheOpeningIsNeitherDamageNorAnotherProcess(Status.Code code, String step) {
        RocksDBException cause =
                new RocksDBException(step + ": Too many open files", new Status(code, Status.SubCode.None, step));

        LedgerException fault = LedgerFaults.notOpened(new ChannelId("lab"), Path.of("chain"), cause);

        assertThat(fault).hasMessageContaining("ulimit -n");
        assertThat(fault.damage()).isEmpty();
    }
}
