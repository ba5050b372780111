package dev.grapevine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.proto.PayloadVerifier;
import java.math.BigInteger;
import java.security.PublicKey;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Our verdicts are those of a Go peer. */
@Tag("recorded")
class RecordedChainTest {
    @Test
    void givesEveryTransactionTheCodeAndEveryBlockTheHashOfTheGoPeer() {
        assertThat(RecordedChain.replayed().differences()).isEmpty();
        assertThat(RecordedChain.replayed().store().savepoint().height()).isEqualTo(374);
    }

    /** The chain changes its configuration so often that few keys earn a table in time, so its busy keys get theirs beforehand. */
    @Test
    @Tag("full")
    void givesTheSameCodesAndHashesWithSignatureTables() throws Exception {
        List<Block> blocks = RecordedChain.blocks();
        List<ByteString> signers = signers(blocks);
        CountingProvider counted = CountingProvider.withTables();
        SignatureProvider provider = SignatureProvider.of(counted);
        counted.acceptsAll = true;
        for (ByteString signer : new LinkedHashSet<>(signers)) {
            if (Collections.frequency(signers, signer) >= 100) {
                earnTable(provider, signer);
            }
        }
        counted.acceptsAll = false;
        counted.verifiedDigests.set(0);
        List<String> differences = new ArrayList<>();

        new Replay(
                        new MemoryStateStore(),
                        StateDatabase.LEVELDB,
                        RecordedChain.RELEASE,
                        provider,
                        ForkJoinPool.commonPool())
                .run(
                        blocks.iterator(),
                        block -> differences.addAll(
                                ClaimedVerdict.of(block.block()).differences(block)));

        assertThat(differences).isEmpty();
        assertThat(counted.verifiedDigests).hasValueLessThan(signers.size() / 4);
    }

    /** Returns the serialised identity of each creator and each endorsement. */
    private static List<ByteString> signers(List<Block> blocks) {
        return blocks.stream()
                .flatMap(block -> block.getData().getDataList().stream())
                .map(TransactionParser::parse)
                .filter(parsed -> parsed.submission() != null && parsed.invocation() != null)
                .flatMap(parsed ->
                        Stream.concat(Stream.of(parsed.submission()), parsed.invocation().endorsements().stream()))
                .map(SignedData::identity)
                .toList();
    }

    private static void earnTable(SignatureProvider provider, ByteString identity) throws Exception {
        PublicKey key = CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        SerializedIdentity.parseFrom(identity).getIdBytes().newInput())
                .getPublicKey();
        PayloadVerifier verifier = provider.verifier(key, HashFamily.SHA2);
        ByteString signature = new EcdsaSignature(BigInteger.ONE, BigInteger.ONE).toDer();
        IntStream.range(0, 600).forEach(time -> verifier.verify(signature, identity));
    }

    /** The tests above would be worth nothing if there were nothing to differ from. */
    @Test
    void comparesWithCodesAndHashesOfEveryBlock() {
        List<Block> blocks = RecordedChain.blocks();

        assertThat(blocks).allSatisfy(block -> {
            ClaimedVerdict claimed = ClaimedVerdict.of(block);
            assertThat(claimed.codes().size()).isEqualTo(block.getData().getDataCount());
            assertThat(claimed.commitHash().size()).isEqualTo(block.getHeader().getNumber() == 0 ? 0 : 32);
        });
        assertThat(blocks.stream()
                        .map(ClaimedVerdict::of)
                        .map(ClaimedVerdict::codes)
                        .reduce(ByteString::concat))
                .hasValueSatisfying(codes -> assertThat(codes).hasSize(2078));
    }
}
