package dev.grapevine.ledger;

import static dev.grapevine.ledger.ReleaseChains.named;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("recorded")
@Tag("slow")
@Tag("full")
class ReleaseChainsTest {
    private final List<ValidatedBlock> validated = new ArrayList<>();

    static List<String> chains() throws IOException {
        try (Stream<Path> files = Files.list(ReleaseChains.FOLDER)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.endsWith(".tsv"))
                    .map(name -> name.replace(".tsv", ""))
                    .sorted()
                    .toList();
        }
    }

    private void replay(List<Block> blocks, StateDatabase database, FabricReleases releases) {
        validated.clear();
        new Replay(new MemoryStateStore(), database, releases, SignatureProvider.fastest(), Runnable::run)
                .run(blocks.iterator(), validated::add);
    }

    private void replay(String name, FabricReleases releases) {
        replay(
                ReleaseChains.read(name).cases().stream()
                        .map(JudgedChain.Case::block)
                        .toList(),
                ReleaseChains.database(name),
                releases);
    }

    @ParameterizedTest
    @MethodSource("chains")
    void codesCommitHashesAndSnapshotsAreThoseOfTheGoPeer(String name, @TempDir Path scratch) throws IOException {
        assertThat(ReleaseChains.read(name).firstDifference(ReleaseChains.database(name), named("3.1.6"), scratch))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "negative-threshold",
                "combined-principals",
                "idemix-borrowed-proof",
                "idemix-forms",
                "certificates",
                "couchdb-codes",
                "couchdb-separator",
                "couchdb-surrogate",
                "couchdb-duplicate"
            })
    void withoutAReleaseValidationStopsWhereTheOlderRulesFirstDifferFromTheGoPeer(String name) {
        replay(name, named("3.1.5"));
        List<Long> forks = validated.stream()
                .filter(own -> !ClaimedVerdict.of(own.block()).differences(own).isEmpty())
                .map(ValidatedBlock::number)
                .toList();

        if (forks.isEmpty()) {
            replay(name, FabricReleases.NONE);
            assertThat(validated).hasSameSizeAs(ReleaseChains.read(name).cases());
        } else {
            assertThatExceptionOfType(DisputedException.class)
                    .isThrownBy(() -> replay(name, FabricReleases.NONE))
                    .satisfies(stop -> assertThat(stop.dispute().block()).isEqualTo(forks.getFirst()));
            assertThat(validated).hasSize(forks.getFirst().intValue());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"idemix-then-v3", "ml-dsa-ca", "idemix-bbs", "no-actions", "replayed-policy"})
    void aChainOnWhichAnOlderReleaseOnlyStopsNeedsNoRelease(String name) {
        replay(name, FabricReleases.NONE);

        assertThat(validated).hasSameSizeAs(ReleaseChains.read(name).cases());
    }

    @ParameterizedTest
    @CsvSource({"2.5.0", "2.5.17", "3.1.5", "3.1.6"})
    void eachReleaseListsTheSameDisputedTransactions(String release) {
        replay("negative-threshold", named(release));

        assertThat(validated.stream().filter(block -> block.dispute().isPresent()))
                .extracting(ValidatedBlock::number)
                .containsExactly(4L, 6L, 8L, 12L);
        assertThat(validated.get(4).dispute().orElseThrow().differences())
                .hasSize(2)
                .first()
                .satisfies(first -> assertThat(first.text())
                        .startsWith("transaction 4:0 (")
                        .endsWith(" is VALID under the rules of v2.5.0 to v2.5.16, v2.5.17, v3.0.0 to v3.1.5, but"
                                + " ENDORSEMENT_POLICY_FAILURE under the rules of v3.1.6"));
    }

    @Test
    void bothNewReleasesReadCertificatesAlike(@TempDir Path scratch) throws IOException {
        assertThat(ReleaseChains.read("certificates").firstDifference(StateDatabase.LEVELDB, named("2.5.17"), scratch))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"joined", "split"})
    void onlyAnOlderReleaseCommitsAConfigurationThatHidesATransaction(String form) throws IOException {
        List<Block> blocks = new ArrayList<>();
        for (String name : List.of("0", "1", "2-" + form)) {
            blocks.add(Block.parseFrom(
                    Files.readAllBytes(ReleaseChains.FOLDER.resolve("configuration-block/" + name + ".block"))));
        }

        replay(blocks, StateDatabase.LEVELDB, named("3.1.5"));
        assertThat(validated).hasSize(3);
        for (FabricReleases releases : List.of(FabricReleases.NONE, named("2.5.17"), named("3.1.6"))) {
            assertThatExceptionOfType(DisputedException.class)
                    .isThrownBy(() -> replay(blocks, StateDatabase.LEVELDB, releases))
                    .withMessageContainingAll("block 2 is accepted under the rules of", "refused");
        }
    }
}
