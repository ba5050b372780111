package dev.grapevine.laboratory.recording;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.cli.CommandRun;
import dev.grapevine.proto.RecordedNetwork;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the endorser to recorded peers: every byte that it says to chaincodes, and every byte that it would sign. */
@Tag("full")
class VerifyEndorsementsCommandTest {
    private static final String RECORDING = RecordedNetwork.path("endorsement").toString();

    private static CommandRun ofV3;
    private static List<String> lines;

    @BeforeAll
    static void play() {
        ofV3 = CommandRun.of("verify", "endorsements", RECORDING, "--release", "v3.1.5", "--json");
        lines = ofV3.out().lines().toList();
    }

    @Test
    @Tag("endorsement-results")
    void answersEveryRecordedProposalAsV3Did() {
        assertThat(lines).hasSize(623).allMatch(line -> line.endsWith("\"ok\":true}"));
        assertThat(ofV3.exitCode()).isZero();
    }

    @Test
    void answersEveryRecordedProposalAsV2Did() {
        CommandRun run = CommandRun.of("verify", "endorsements", RECORDING, "--release", "v2.5.16");

        assertThat(run.out()).isEqualToIgnoringNewLines("v2.5.16: 252 proposals, 0 differences");
        assertThat(run.exitCode()).isZero();
    }

    /** Says which proposals stand for which behaviour, so that the recording keeps them all and a difference has a name. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            case 36: a package is installed once, and a broken one never | 1 | 12
            case 38: an approval needs the next sequence and a change | 22 | 42
            case 40: readiness names what an organisation has approved otherwise | 43 | 44
            case 39: a commit has the bytes that Go peers endorse | 47 | 76
            case 12: a read after a write gives the committed value | 99 | 105
            case 13: an empty value deletes, and the last write of a key counts | 106 | 111
            case 14: ranges are recorded as reads or as Merkle hashes | 116 | 146
            case 15: a range that is read in part is recorded with the read-ahead | 147 | 157
            case 18: results beyond the limit are left out silently | 158 | 159
            case 16: pages go on at their bookmarks | 160 | 168
            case 17: pages and writes exclude each other | 169 | 171
            case 19: rich queries are refused as on LevelDB | 176 | 176
            case 20: a history has the newest change first | 287 | 294
            case 21: key policies are written and named in the interest | 295 | 306
            case 21: other metadata is written too | 308 | 309
            case 22: private data is read, written, deleted and purged | 310 | 335
            case 17: private ranges and writes exclude each other | 336 | 338
            case 23: only members use a collection that says so | 342 | 342
            case 11: the status decides what is signed | 365 | 381
            case 25: a callee that fails keeps its writes | 382 | 385
            case 29: only the event of the proposed chaincode counts | 386 | 387
            case 26: a callee in another channel leaves no trace | 388 | 389
            case 27: a chaincode is not called twice at once | 396 | 399
            case 28: chaincodes may call _lifecycle, but not qscc | 402 | 403
            malformed messages get errors | 404 | 414
            the Go shim sends batches | 415 | 425
            case 5: a proposal that is in a block is a duplicate | 426 | 427
            case 3: a malformed proposal ends the call | 428 | 435
            cases 7 and 8: unknown channels and chaincodes get status 500 | 437 | 442
            case 9: a version is initialised once, and first | 449 | 454
            cases 30 and 31: a timeout and a broken stream end one transaction | 818 | 821
            """)
    void asAGoPeer(String behaviour, int first, int last) {
        assertThat(lines)
                .as(behaviour)
                .containsAll(IntStream.rangeClosed(first, last)
                        .mapToObj(number -> "{\"n\":" + number + ",\"ok\":true}")
                        .toList());
    }
}
