package dev.grapevine.comm.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.comm.ConnectionInfo;
import dev.grapevine.comm.RemotePeer;
import dev.grapevine.comm.grpc.tls.TlsSettings;
import dev.grapevine.comm.grpc.tls.TlsTrust;
import dev.grapevine.proto.Verdict;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Nodes that talk over real connections on the loopback interface, and two certificate authorities. */
abstract class TransportFixture {
    static NettyThreads threads;

    final TestCa ca = new TestCa("tls-ca");
    final TestCa otherCa = new TestCa("other-tls-ca");
    final List<RealNode> nodes = new ArrayList<>();

    @BeforeAll
    static void startThreads() {
        threads = NettyThreads.create(2);
    }

    @AfterAll
    static void stopThreads() {
        threads.close();
    }

    @AfterEach
    void stopNodes() {
        for (RealNode node : nodes) {
            node.close();
            assertThat(node.failures).isEmpty();
        }
    }

    RealNode node(String name) {
        return node(name, settings(ca, false));
    }

    RealNode node(String name, TlsSettings tls) {
        RealNode node = new RealNode(name, SettingValues.DEFAULTS, tls, threads);
        nodes.add(node);
        return node;
    }

    TlsSettings settings(TestCa issuer, boolean clientAuthRequired) {
        return new TlsSettings(
                issuer.issue("127.0.0.1"),
                issuer.issue("127.0.0.1"),
                clientAuthRequired,
                new TlsTrust(List.of(ca.certificate(), otherCa.certificate()), List.of(ca.certificate())));
    }

    Verdict<ConnectionInfo> handshake(RealNode from, RemotePeer to) {
        return from.await(done -> from.comm.handshake(to, done));
    }

    Verdict<Boolean> probe(RealNode from, RemotePeer to) {
        return from.await(done -> from.comm.probe(to, done));
    }
}
