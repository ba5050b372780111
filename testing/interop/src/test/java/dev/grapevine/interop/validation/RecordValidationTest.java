package dev.grapevine.interop.validation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.release.FabricRelease;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.interop.lab.CouchDb;
import dev.grapevine.interop.lab.FabricScenario;
import dev.grapevine.interop.lab.GoRelease;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.HandmadeChannel;
import dev.grapevine.ledger.JudgedChain;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Go peers validate chains of unusual blocks, and Grapevine must agree with each under its release. The results are left in {@code recorded-NAME/RELEASE} below
 * {@code fabric.work}, in the form of {@code testing/test-data/validation}.
 */
@FabricScenario
class RecordValidationTest {

    @Test
    void withLevelDb() throws Exception {
        Cases cases = new Cases();
        new FormCases(cases).add();
        new EncodingCases(cases).add();
        new WriteCases(cases).add();
        new ReadCases(cases).add();
        new PolicyCases(cases).add();
        new DefinitionCases(cases).add();
        record("leveldb", cases, StateDatabase.LEVELDB);
    }

    @Test
    void withCouchDb() throws Exception {
        assumeTrue(CouchDb.release().isPresent(), CouchDb.MISSING);
        Cases cases = new Cases();
        new CouchDbCases(cases).add();
        new WriteCases(cases).add();
        new ReadCases(cases).addRanges();
        record("couchdb", cases, StateDatabase.COUCHDB);
    }

    @Test
    void withDeepConfigurations() throws Exception {
        Cases cases = new Cases();
        new ConfigurationCases(cases).add();
        record("configurations", cases, StateDatabase.LEVELDB);
    }

    /** The chain that is kept has few mutations, because each costs the build a proof. */
    @ParameterizedTest
    @CsvSource({"idemix, 40", "idemix-mutations, 1000"})
    void withIdemix(String name, int mutations) throws Exception {
        Cases cases = new Cases();
        IdemixCases idemix = new IdemixCases(cases);
        idemix.add();
        idemix.addMutations(mutations);
        new PolicyCases(cases).addSecondSignatures();
        record(name, cases, StateDatabase.LEVELDB);
    }

    private static void record(String name, Cases cases, StateDatabase database) throws Exception {
        Path folder = LoneGoPeer.workFolder("recorded-" + name);
        cases.snapshot();
        for (Path program : LoneGoPeer.programs()) {
            FabricRelease release = GoRelease.of(program);
            Path results = folder.resolve("v" + release);
            JudgedChain chain;
            try (LoneGoPeer peer = new LoneGoPeer(program, results.resolve("peer"), database)) {
                chain = judge(cases, peer.join(HandmadeChannel.NAME.name(), cases.genesis()));
            }
            chain.write(results, name);
            assertThat(chain.firstDifference(database, FabricReleases.of(release), results))
                    .as("the first difference from Fabric " + release)
                    .isEmpty();
        }
    }

    private static JudgedChain judge(Cases cases, LoneGoPeer.Channel peer) throws InterruptedException {
        List<JudgedChain.Case> judged = new ArrayList<>();
        judged.add(new JudgedChain.Case("the genesis block", cases.genesis(), ""));
        for (Cases.Step step : cases.steps()) {
            Block.Builder block = peer.commit(step.description(), step.entries()).toBuilder();
            // Validation does not read the orderer's signature, which would only make the recording larger.
            block.getMetadataBuilder().setMetadata(BlockMetadataIndex.SIGNATURES_VALUE, ByteString.EMPTY);
            judged.add(new JudgedChain.Case(step.description(), block.build(), step.snapshot() ? peer.snapshot() : ""));
        }
        return new JudgedChain(judged);
    }
}
