package dev.grapevine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.EcdsaSignature;
import dev.grapevine.crypto.sign.HashFamily;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.RecordedChain;
import dev.grapevine.ledger.Replay;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.MemoryStateStore;
import dev.grapevine.proto.PayloadVerifier;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.zip.GZIPInputStream;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The native provider that is shipped with the command says what Bouncy Castle says. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Tag("system")
class SignatureProvidersTest {
    private static final SignatureProvider BOUNCY_CASTLE = SignatureProvider.bouncyCastle();
    private static final SignatureProvider NATIVE = SignatureProvider.named("accp");
    private static final ByteString MESSAGE = ByteString.copyFromUtf8("the quick brown fox");

    @ParameterizedTest
    @ValueSource(strings = {"P-224", "P-256", "P-384", "P-521"})
    void bothAcceptAndRefuseTheSameSignaturesOnEveryCurveThatGoKnows(String curve) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
        generator.initialize(new ECGenParameterSpec(curve));
        KeyPair pair = generator.generateKeyPair();
        PayloadVerifier ours = BOUNCY_CASTLE.verifier(pair.getPublic(), HashFamily.SHA2);
        PayloadVerifier theirs = NATIVE.verifier(pair.getPublic(), HashFamily.SHA2);
        BigInteger order = ((ECPublicKey) pair.getPublic()).getParams().getOrder();
        for (SignatureProvider signing : List.of(BOUNCY_CASTLE, NATIVE)) {
            ByteString good = signing.signer(pair.getPrivate(), HashFamily.SHA2).sign(MESSAGE);
            assertThat(ours.verify(good, MESSAGE)).isTrue();
            assertThat(theirs.verify(good, MESSAGE)).isTrue();
            for (ByteString bad : spoilt(EcdsaSignature.parse(good).orElseThrow(), order)) {
                assertThat(ours.verify(bad, MESSAGE)).isFalse();
                assertThat(theirs.verify(bad, MESSAGE)).isFalse();
            }
            assertThat(theirs.verify(good, ByteString.EMPTY)).isFalse();
        }
    }

    private static List<ByteString> spoilt(EcdsaSignature good, BigInteger order) {
        BigInteger r = good.r();
        BigInteger s = good.s();
        List<ByteString> spoilt = new ArrayList<>();
        for (EcdsaSignature bad : List.of(
                new EcdsaSignature(r, order.subtract(s)),
                new EcdsaSignature(r.add(order), s),
                new EcdsaSignature(r, s.add(order)),
                new EcdsaSignature(order, s),
                new EcdsaSignature(order.shiftLeft(1000), s),
                new EcdsaSignature(r.negate(), s),
                new EcdsaSignature(BigInteger.ZERO, s),
                new EcdsaSignature(r, BigInteger.ZERO),
                new EcdsaSignature(BigInteger.ONE, BigInteger.ONE),
                new EcdsaSignature(s, r))) {
            spoilt.add(bad.toDer());
        }
        spoilt.add(ByteString.EMPTY);
        spoilt.add(good.toDer().substring(1));
        return spoilt;
    }

    @Test
    @Tag("full")
    void theNativeOneGivesEveryRecordedTransactionTheCodeOfAGoPeer() throws IOException {
        List<String> differences = new ArrayList<>();
        new Replay(
                        new MemoryStateStore(),
                        StateDatabase.LEVELDB,
                        RecordedChain.RELEASE,
                        NATIVE,
                        ForkJoinPool.commonPool())
                .run(
                        recorded().iterator(),
                        block -> differences.addAll(
                                ClaimedVerdict.of(block.block()).differences(block)));
        assertThat(differences).isEmpty();
    }

    private static List<Block> recorded() throws IOException {
        Path file = Path.of("../peer-node/ledger/src/test/resources/recorded/blocks.gz");
        try (InputStream input = new BufferedInputStream(new GZIPInputStream(Files.newInputStream(file)))) {
            List<Block> blocks = new ArrayList<>();
            for (Block next = Block.parseDelimitedFrom(input); next != null; next = Block.parseDelimitedFrom(input)) {
                blocks.add(next);
            }
            return blocks;
        }
    }
}
