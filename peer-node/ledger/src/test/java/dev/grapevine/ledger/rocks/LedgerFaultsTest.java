package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.chain.LedgerException;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

class LedgerFaultsTest {
    @TempDir
    private Path chain;

    private LedgerException fault(String message) {
        return LedgerFaults.of(new ChannelId("lab"), chain, new RocksDBException(message));
    }

    @Test
    void aTableThatDoesNotOpenIsDamageOnlyIfItIsGoneInAnyLanguage() throws IOException {
        Path table = chain.resolve("000012.sst");
        String step = "While open a file for random read: " + table;
        assertThat(fault(step + ": Datei oder Verzeichnis nicht gefunden").damage())
                .isPresent();
        assertThat(fault("While open a file for appending: " + table + ": Zu viele offene Dateien")
                        .damage())
                .isEmpty();

        Files.createFile(table);
        assertThat(fault(step + ": Zu viele offene Dateien").damage()).isEmpty();
    }

    /** Linux fails every read of a process's first page with EIO. */
    @Test
    @EnabledOnOs(OS.LINUX)
    void aFailedReadIsDamageOnlyIfItFailsAgain() throws IOException {
        String message = "While pread offset 0 len 100: %s: Eingabe-/Ausgabefehler";
        assertThat(fault(message.formatted("/proc/self/mem"))).hasMessageContaining("ledger repair");
        assertThat(fault(message.formatted(Files.write(chain.resolve("1.sst"), new byte[200])))
                        .damage())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "'While open a file for appending: CURRENT: Too many open files', ulimit -n",
        "'While appending to file: 000004.log: No space left on device', free some space",
        "'While fdatasync: Input/output error', check the health of its disk",
    })
    void nameWhatIsMissingAndWhatToDo(String message, String remedy) {
        LedgerException fault = fault(message);

        assertThat(fault).hasMessageContaining(message).hasMessageContaining(remedy);
    }

    @ParameterizedTest
    @CsvSource({
        "InvalidArgument, 'Found options incompatible with filesystem: IO error: While open a file for random read: chain/CURRENT'",
        "IOError, 'while open a file for lock: chain/LOCK'",
    })
    void aLackOfFileDescriptorsAtTheOpeningIsNeitherDamageNorAnotherProcess(Status.Code code, String template)
            throws IOException {
        Files.createFile(chain.resolve("CURRENT"));
        String step = template.replace("chain", chain.toString());
        RocksDBException cause =
                new RocksDBException(step + ": Too many open files", new Status(code, Status.SubCode.None, step));

        LedgerException fault = LedgerFaults.notOpened(new ChannelId("lab"), chain, cause);

        assertThat(fault).hasMessageContaining("ulimit -n");
        assertThat(fault.damage()).isEmpty();
    }
}
