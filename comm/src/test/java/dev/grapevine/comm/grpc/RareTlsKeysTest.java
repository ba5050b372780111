package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.grpc.tls.TlsCredentials;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Verdict;
import io.grpc.Status;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.gossip.ConnEstablish;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys of TLS that Go's and Java's implementations know, and the bundled BoringSSL does not take from others. */
@Timeout(60)
class RareTlsKeysTest {
    /** The server may notice the end of the first connection later than the client. */
    private static final int ATTEMPTS = 5;

    private final TestCa ca = new TestCa("tls-ca");
    private final NettyThreads threads = NettyThreads.create(2);

    @AfterEach
    void stopThreads() {
        threads.close();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "secp521r1"})
    void serveToDialAndToBeDialled(String kind) throws Exception {
        try (RealNode one = node("one", kind);
                RealNode other = node("other", kind)) {
            RemotePeer there = new RemotePeer("127.0.0.1:" + other.port(), null);

            Verdict<Boolean> answered = one.await(done -> one.comm.probe(there, done));

            assertThat(answered.isAccepted()).as(answered.toString()).isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "secp521r1"})
    void serveToBeDialledByAPeerWithAnOrdinaryKey(String kind) throws Exception {
        TlsCredentials ordinary = ca.issue("127.0.0.1");
        SigningIdentity identity = ModelledCrypto.identity(RealNode.ORG, "raw");
        GossipMessage probe = GossipMessage.newBuilder()
                .setTag(GossipMessage.Tag.EMPTY)
                .setConn(ConnEstablish.newBuilder()
                        .setPkiId(identity.pkiId().bytes())
                        .setIdentity(identity.serialized())
                        .setTlsCertHash(ordinary.hash())
                        .setProbe(true))
                .build();
        try (RealNode node = node("node", kind)) {
            Status end = new RawClient(ca, ordinary)
                    .say(
                            node.port(),
                            SignedGossipMessage.signed(probe, identity).wire());

            assertThat(end.isOk()).as(end.toString()).isTrue();
        }
    }

    /** The first connection shows that one side has a rare key. */
    private static void connect(RealNode from, RealNode to) {
        List<Verdict<Boolean>> answers = Stream.generate(
                        () -> from.<Verdict<Boolean>>await(done -> from.comm.probe(to.peer(), done)))
                .limit(ATTEMPTS)
                .takeWhile(answer -> !answer.isAccepted())
                .toList();

        assertThat(answers).hasSizeLessThan(ATTEMPTS);
    }

    @ParameterizedTest
    @CsvSource({"Ed25519, true", "Ed25519, false", "secp521r1, true"})
    void connectAnywayWithAPeerWhoseKeyIsOrdinary(String kind, boolean clientAuthRequired) throws Exception {
        try (RealNode rare = node("rare", keys(kind), clientAuthRequired);
                RealNode ordinary = node("ordinary", keys("secp256r1"), clientAuthRequired)) {
            connect(ordinary, rare);
            connect(rare, ordinary);
        }
    }

    private RealNode node(String name, String kind) throws Exception {
        return node(name, keys(kind), true);
    }

    private RealNode node(String name, KeyPair keys, boolean clientAuthRequired) {
        TlsCredentials own = ca.issue("127.0.0.1", keys);
        return new RealNode(
                name, SettingValues.DEFAULTS, new TlsSettings(own, own, clientAuthRequired, ca.trust()), threads);
    }

    private static KeyPair keys(String kind) throws Exception {
        if (kind.equals("Ed25519")) {
            return KeyPairGenerator.getInstance(kind).generateKeyPair();
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(kind));
        return generator.generateKeyPair();
    }
}
