package dev.grapevine.node.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.extension.DialBack;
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
    void suspectsAFirewallWhereOnlyOthersCannotGetThrough() {
        Finding finding = address.judge(1, Optional.empty(), List.of(peer("", ""), peer("", "connection timed out")));

        assertThat(finding.isWrong()).isTrue();
        assertThat(finding.what()).contains("connection timed out").contains("something in between blocks the port");
        assertThat(finding.remedy()).startsWith("Open the port");
    }

    @Test
    void believesOthersRatherThanThisMachine() {
        Finding finding = address.judge(0, Optional.of("connection refused"), List.of(peer("")));

        assertThat(finding.level()).isEqualTo(Finding.Level.GOOD);
    }

    @Test
    void doesNotKnowWhatNobodyHasTried() {
        Contact plain = Contact.unreachable("peer0:7051", "connection refused", Instant.EPOCH);

        assertThat(address.judge(0, Optional.empty(), List.of(plain)))
                .returns(Finding.Level.NOTE, Finding::level)
                .satisfies(finding -> assertThat(finding.what()).endsWith("no bootstrap peer has tried it"))
                .satisfies(finding -> assertThat(finding.remedy()).doesNotContain("Grapevine"));
        assertThat(address.judge(0, Optional.empty(), List.of()).what()).endsWith("names no other peer to ask");
        assertThat(address.judge(0, Optional.of("connection refused"), List.of(plain))
                        .isWrong())
                .isTrue();
    }

    @Test
    void anExternalNameMayResolveOnlyOutside() {
        String unknown = "unknown host peer3";
        Advertised internal = new Advertised("peer.gossip.endpoint", "peer3:7051");

        assertThat(address.judge(0, Optional.of(unknown), List.of(peer(unknown)))
                        .text())
                .startsWith("note")
                .contains("outside");
        assertThat(address.judge(0, Optional.of(unknown), List.of(peer("connection refused")))
                        .isWrong())
                .isTrue();
        assertThat(internal.judge(0, Optional.of(unknown), List.of(peer(unknown)))
                        .isWrong())
                .isTrue();
    }
}
