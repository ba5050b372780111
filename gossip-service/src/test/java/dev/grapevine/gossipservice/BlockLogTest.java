package dev.grapevine.gossipservice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Damages a small ledger at every offset, and cuts its power at every step. */
class BlockLogTest {
    private static final List<byte[]> BLOCKS = IntStream.range(0, 6)
            .mapToObj(number -> ("block " + number).repeat(3).getBytes(StandardCharsets.UTF_8))
            .toList();
    private static final int RECORD = RecordHeader.BYTES + BLOCKS.get(0).length;

    private final VolatileFile chain = new VolatileFile(new byte[0]);
    private final VolatileFile index = new VolatileFile(new byte[0]);

    @TempDir
    Path directory;

    private record Crash(VolatileFile chain, VolatileFile index, long confirmed) {}

    private void fill() throws IOException {
        BlockLog log = new BlockLog(directory, chain, index);
        log.append(BLOCKS.subList(0, 3));
        log.append(BLOCKS.subList(3, 6));
    }

    private BlockLog open(byte[] chainBytes, byte[] indexBytes) throws IOException {
        VolatileFile opened = new VolatileFile(chainBytes);
        BlockLog log = new BlockLog(directory, opened, new VolatileFile(indexBytes));
        assertThat(opened.content()).isEqualTo(chainBytes);
        return log;
    }

    private static byte[] flip(VolatileFile file, int offset) {
        byte[] bytes = file.content();
        bytes[offset] ^= (byte) (1 << (offset % 8));
        return bytes;
    }

    private static void assertContinues(BlockLog log, long height, int damaged) throws IOException {
        assertThat(log.height()).isEqualTo(height);
        log.append(BLOCKS.subList((int) height, BLOCKS.size()));
        for (int number = BLOCKS.size() - 1; number >= 0; number--) {
            if (number == damaged && number < height) {
                assertThatThrownBy(() -> log.read(damaged)).isInstanceOf(DamagedLedgerException.class);
            } else {
                assertThat(log.read(number)).isEqualTo(BLOCKS.get(number));
            }
        }
    }

    @Test
    void aDamagedIndexCostsNothing() throws IOException {
        fill();
        for (int offset = 0; offset < index.length(); offset++) {
            assertContinues(open(chain.content(), flip(index, offset)), 6, -1);
            assertContinues(open(chain.content(), index.read(0, offset)), 6, -1);
        }
    }

    /** A copy of a running ledger looks like one whose chain or index was cut. */
    @Test
    void aDamagedChainCostsOnlyTheBlocksThatAreHit() throws IOException {
        fill();
        for (int offset = 0; offset < chain.length(); offset++) {
            int hit = offset % RECORD < RecordHeader.BYTES ? -1 : offset / RECORD;
            assertContinues(open(flip(chain, offset), index.content()), hit == 5 ? 5 : 6, hit);
            assertContinues(open(chain.read(0, offset), index.content()), offset / RECORD, -1);
        }
    }

    @Test
    void damageBeforeTheLastAppendIsRecognisedWithoutTheIndex() throws IOException {
        fill();
        for (int offset = 0; offset < 3 * RECORD; offset++) {
            byte[] damaged = flip(chain, offset);
            if (offset % RECORD < RecordHeader.BYTES) {
                assertThatThrownBy(() -> open(damaged, new byte[0])).hasMessageContaining("are lost");
            } else {
                assertContinues(open(damaged, new byte[0]), 6, offset / RECORD);
            }
        }
    }

    @Test
    void aPowerCutLosesNoConfirmedBlockAndLeavesNoPartialOne() throws IOException {
        BlockLog log = new BlockLog(directory, chain, index);
        Random random = new Random(1);
        List<Crash> crashes = new ArrayList<>();
        Runnable cut = () -> IntStream.rangeClosed(0, 10).forEach(tenths -> {
            BooleanSupplier survives = () -> random.nextInt(10) < tenths;
            crashes.add(new Crash(chain.afterPowerCut(survives), index.afterPowerCut(survives), log.height()));
        });
        chain.onStep = cut;
        index.onStep = cut;
        log.append(BLOCKS.subList(0, 3));
        log.append(BLOCKS.subList(3, 6));
        cut.run();
        for (Crash crash : crashes) {
            BlockLog reopened = new BlockLog(directory, crash.chain(), crash.index());
            assertThat(reopened.height()).isGreaterThanOrEqualTo(crash.confirmed());
            assertContinues(reopened, reopened.height(), -1);
        }
    }

    @Test
    void blocksThatAreFoundAfterAKillSurviveAPowerCut() throws IOException {
        fill();
        VolatileFile cached = new VolatileFile(new byte[0]);
        cached.write(0, chain.content());
        long height = new BlockLog(directory, cached, new VolatileFile(new byte[0])).height();
        assertContinues(open(cached.afterPowerCut(() -> false).content(), new byte[0]), height, -1);
    }

    @Test
    void countsNoBlockOfAFailedSyncThatIsOnlyInThePageCache() throws IOException {
        BlockLog log = new BlockLog(directory, chain, index);
        log.append(BLOCKS.subList(0, 3));
        chain.failsNextSync = true;
        assertThatThrownBy(() -> log.append(BLOCKS.subList(3, 5))).hasMessage("sync failed");

        assertContinuesDurably();
    }

    /** The kernel reports a failed write-back once, to whoever syncs next. */
    @Test
    void countsNoBlockOfAKilledProcessWhoseWriteBackHasFailed() throws IOException {
        fill();
        byte[] blocks = chain.read(3L * RECORD, 2 * RECORD);
        chain.truncate(3L * RECORD);
        chain.sync();
        index.truncate(3L * RecordHeader.BYTES);
        chain.write(3L * RECORD, blocks);
        chain.failsNextSync = true;
        assertThatThrownBy(() -> new BlockLog(directory, chain, index)).hasMessage("sync failed");

        assertContinuesDurably();
    }

    private void assertContinuesDurably() throws IOException {
        BlockLog reopened = new BlockLog(directory, chain, index);
        assertThat(reopened.height()).isGreaterThanOrEqualTo(3);
        reopened.append(BLOCKS.subList((int) reopened.height(), 6));

        assertContinues(
                new BlockLog(directory, chain.afterPowerCut(() -> false), index.afterPowerCut(() -> false)), 6, -1);
    }

    @Test
    void aRebuiltIndexSurvivesAPowerCut() throws IOException {
        fill();
        VolatileFile rebuilt = new VolatileFile(new byte[0]);

        assertThat(new BlockLog(directory, chain, rebuilt).height()).isEqualTo(6);

        assertThat(rebuilt.afterPowerCut(() -> false).content()).isEqualTo(index.content());
    }

    /** Otherwise a power cut could leave old records and index entries among the new ones. */
    @Test
    void aTornEndIsRemovedDurablyBeforeItIsOverwritten() throws IOException {
        fill();
        VolatileFile torn = new VolatileFile(chain.read(0, 6 * RECORD - 1));
        BlockLog log = new BlockLog(directory, torn, index);
        List<List<Long>> durableLengths = new ArrayList<>();
        torn.onStep = () -> {
            if (torn.length() > 5L * RECORD) {
                durableLengths.add(List.of(
                        torn.afterPowerCut(() -> false).length(),
                        index.afterPowerCut(() -> false).length()));
            }
        };

        log.append(BLOCKS.subList(5, 6));

        assertThat(durableLengths).first().isEqualTo(List.of(5L * RECORD, 5L * RecordHeader.BYTES));
    }
}
