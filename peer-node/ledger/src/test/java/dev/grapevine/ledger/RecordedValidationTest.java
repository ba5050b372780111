package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.RecordedNetwork;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Validation codes, commit hashes and snapshots are those that Go peers gave for the chains in {@code testing/test-data}. */
@Tag("recorded")
@Tag("slow")
@Tag("full")
class RecordedValidationTest {

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @CsvSource({"leveldb, LEVELDB", "couchdb, COUCHDB", "idemix, LEVELDB", "configurations, LEVELDB"})
    void agreesOnUnusualBlocks(String name, StateDatabase database) throws Exception {
        JudgedChain chain = JudgedChain.read(RecordedNetwork.path("validation"), name);

        assertThat(chain.cases()).anyMatch(each -> !each.snapshot().isEmpty());
        assertAgrees(chain, database);
    }

    @ParameterizedTest
    @CsvSource({"endorsement, LEVELDB", "private-data, LEVELDB", "json-queries, COUCHDB"})
    void agreesOnTheBlocksOfRealChaincodes(String name, StateDatabase database) throws Exception {
        RecordedNetwork.unpack(name + "/blocks.zip", scratch);
        List<JudgedChain.Case> cases = new ArrayList<>();
        while (Files.exists(scratch.resolve(cases.size() + ".block"))) {
            cases.add(new JudgedChain.Case(
                    name, Block.parseFrom(Files.readAllBytes(scratch.resolve(cases.size() + ".block"))), ""));
        }

        assertAgrees(new JudgedChain(cases), database);
    }

    private void assertAgrees(JudgedChain chain, StateDatabase database) throws Exception {
        // A block without Go's results would agree with anything.
        assertThat(chain.cases().stream().skip(1))
                .isNotEmpty()
                .allMatch(each -> !ClaimedVerdict.of(each.block()).commitHash().isEmpty());
        assertThat(chain.firstDifference(database, ReleaseChains.named("3.1.5"), scratch))
                .isEmpty();
    }
}
