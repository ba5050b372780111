package dev.grapevine.node.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.node.config.Addresses;
import dev.grapevine.proto.Endpoint;
import dev.grapevine.proto.extension.DialBack;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AdvertisedTest {
    private final Advertised address = new Advertised("peer.gossip.externalEndpoint", "peer3:7051");

    private static Contact peer(String... faults) {
        return new Contact(
                "peer0:7051",
                Optional.empty(),
                List.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                Optional.of(DialBack.newBuilder().addAllFault(List.of(faults)).build()),
                Instant.EPOCH);
    }

    @Test
    void aFailureAtTheOutboundProxyIsNotBlamedOnThePort() {
        Optional<String> fault = Optional.of("nobody listens at the proxy proxy:3128 of HTTPS_PROXY");

        assertThat(address.judge(0, false, fault, List.of()).remedy()).contains("NO_PROXY");
    }

    private static Finding judge(Advertised own, int number, Optional<String> failedDial, List<Contact> peers) {

        return own.judge(number, failedDial.isPresent(), failedDial, peers);
    }

    @Test
    void suspectsAFirewallWhereOnlyOthersCannotGetThrough() {
        Finding finding = judge(address, 1, Optional.empty(), List.of(peer("", ""), peer("", "connection timed out")));

        assertThat(finding.isWrong()).isTrue();
        assertThat(finding.what()).contains("connection timed out").contains("something in between blocks the port");
        assertThat(finding.remedy()).startsWith("Open the port");
    }

    @Test
    void oneAnchorPeerThatGetsThroughProvesTheAddress() {
        Contact failing = peer("not found");

        assertThat(address.triedByAnchors(List.of(failing, peer("")), Optional.empty())
                        .orElseThrow()
                        .text())
                .startsWith("note")
                .contains("cannot reach this peer", "on the other side");
        assertThat(address.triedByAnchors(List.of(failing, peer()), Optional.empty())
                        .orElseThrow()
                        .text())
                .startsWith("WRONG");
    }

    @Test
    void believesOthersRatherThanThisMachine() {
        Finding finding = judge(address, 0, Optional.of("connection refused"), List.of(peer("")));

        assertThat(finding.level()).isEqualTo(Finding.Level.GOOD);
    }

    @Test
    void doesNotKnowWhatNobodyHasTried() {
        Contact plain = Contact.unreachable("peer0:7051", "connection refused", Instant.EPOCH);

        assertThat(judge(address, 0, Optional.empty(), List.of(plain)))
                .returns(Finding.Level.NOTE, Finding::level)
                .satisfies(finding -> assertThat(finding.what()).endsWith("no bootstrap peer has tried it"))
                .satisfies(finding -> assertThat(finding.remedy()).doesNotContain("Grapevine"));
        assertThat(judge(address, 0, Optional.empty(), List.of()).what()).endsWith("names no other peer to ask");
        assertThat(judge(address, 0, Optional.of("connection refused"), List.of(plain))
                        .text())
                .startsWith("note")
                .contains("from outside is unknown");
        assertThat(address.judge(0, false, Optional.of("another server responds there"), List.of(plain))
                        .isWrong())
                .isTrue();
    }

    @Test
    void anExternalNameMayResolveOnlyOutside() {
        String unknown = "unknown host peer3";
        Advertised internal = new Advertised("peer.gossip.endpoint", "peer3:7051");

        assertThat(judge(address, 0, Optional.of(unknown), List.of(peer(unknown)))
                        .text())
                .startsWith("note")
                .contains("outside");
        assertThat(address.triedBy(List.of(peer("connection refused")), 0, Optional.of(unknown))
                        .orElseThrow()
                        .isWrong())
                .isTrue();
        assertThat(judge(internal, 0, Optional.of(unknown), List.of(peer(unknown)))
                        .isWrong())
                .isTrue();
    }

    @Test
    void noRouterForwardsToALoopbackListenerOrFromAnAddressOfThisMachine() {
        InetSocketAddress all = new InetSocketAddress(7051);
        Advertised router = new Advertised("peer.address", "203.0.113.7:7051");
        Advertised local = new Advertised("peer.address", new Endpoint(Addresses.dialable(""), 7151).toString());

        assertThat(router.mayBeForwardedTo(all)).isTrue();
        assertThat(router.mayBeForwardedTo(new InetSocketAddress(InetAddress.getLoopbackAddress(), 7051)))
                .isFalse();
        assertThat(local.mayBeForwardedTo(all)).isFalse();
    }
}
