package dev.grapevine.ledger.rocks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.ledger.chain.LedgerException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileDescriptorsTest {
    @Test
    void dividesTheTablesThatMayBeOpenAmongAllDatabases() {
        FileDescriptors handles = new FileDescriptors(100_000);

        assertThat(tables(handles, 1)).isEqualTo(512);
        assertThat(tables(handles, 10)).isEqualTo(64);
        assertThat(tables(handles, 100)).isEqualTo(10);
        assertThat(tables(handles, 6250)).isEqualTo(10);
        assertThat(tables(handles, 6251)).isEqualTo(6);
        assertThat(tables(handles, 1)).isEqualTo(512);
    }

    @Test
    void givesTheFirstOfManyDatabasesNoMoreThanTheLast() {
        FileDescriptors handles = new FileDescriptors(100_000);

        handles.whileOpening(10, () -> assertThat(tables(handles, 1)).isEqualTo(64));

        assertThat(handles.tablesOfEach()).isEqualTo(512);
    }

    @Test
    void reservesHalfOfASmallLimitAndAFixedPartOfALargeOne() {
        assertThat(FileDescriptors.shareOf(1024)).isEqualTo(512);
        assertThat(FileDescriptors.shareOf(20_000)).isEqualTo(14_000);
    }

    @ParameterizedTest
    @CsvSource({"256, 6", "1024, 42"})
    void leavesAQuarterFreeBesideTheFilesThatAreOpenAtTheStart(int limit, int databases) {
        FileDescriptors handles = FileDescriptors.of(limit, 115);

        assertThat(tables(handles, databases)).isEqualTo(6);
        assertThatThrownBy(handles::claim).hasMessageContaining("24 for each channel, plus 326");
    }

    /** Opens and closes databases until there are so many. */
    private int tables(FileDescriptors handles, int databases) {
        for (; open < databases; open++) {
            handles.claim();
        }
        for (; open > databases; open--) {
            handles.release();
        }
        return handles.tablesOfEach();
    }

    private int open;

    @Test
    void opensNoDatabaseThatWouldTakeTheHandlesOfOthers() {
        FileDescriptors handles = new FileDescriptors(512);
        for (int i = 0; i < 42; i++) {
            handles.claim();
        }

        assertThatThrownBy(handles::claim)
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("more than 42 ledgers")
                .hasMessageContaining("ulimit -n");
        handles.release();
        handles.claim();
    }
}
