package dev.grapevine.discovery;

import static dev.grapevine.discovery.AliveMessages.alive;
import static dev.grapevine.discovery.AliveMessages.content;
import static dev.grapevine.discovery.AliveMessages.forged;
import static dev.grapevine.discovery.AliveMessages.request;
import static dev.grapevine.discovery.AliveMessages.response;
import static dev.grapevine.discovery.AliveMessages.signed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Shares;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.Timestamp;
import java.time.Duration;
import java.util.List;
import org.hyperledger.fabric.protos.gossip.AliveMessage;
import org.hyperledger.fabric.protos.gossip.Envelope;
import org.hyperledger.fabric.protos.gossip.GossipMessage;
import org.hyperledger.fabric.protos.gossip.SecretEnvelope;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One peer handles alive messages that others send to it. */
class IncomingMessageTest extends Addressee {
    @Test
    void aFreshAliveMessageIsLearnedAndPassedOnInTheBytesItCameIn() {
        SignedGossipMessage message = alive(other, 100, 1);

        receive(message);

        assertThat(peer.sees(other)).isTrue();
        assertThat(peer.gossiped).extracting(SignedGossipMessage::wire).containsExactly(message.wire());
        assertThat(peer.meters.value("gossip_discovery_members", "alive")).isEqualTo(1);
    }

    @Test
    void theLargeAliveMessagesOfOneOrganisationFillItsQuotaOfTheTable() {
        ByteString metadata = ByteString.copyFrom(new byte[31_000]);
        int fit = MembershipTable.CAPACITY / 2 / Shares.places(metadata.size());
        SignedGossipMessage[] messages = new SignedGossipMessage[fit + 1];
        for (int number = 0; number <= fit; number++) {
            SigningIdentity member = ModelledCrypto.identity(other.identity.mspId(), "member" + number);
            AliveMessage.Builder content = AliveMessages.content(
                            member, new Timestamp(100, 1), "member" + number + ":7051")
                    .setIdentity(member.serialized());
            content.getMembershipBuilder().setMetadata(metadata);
            messages[number] = AliveMessages.signed(content, member);
        }

        receive(messages);

        assertThat(peer.meters.value("gossip_discovery_members", "alive")).isEqualTo(fit);
    }

    @Test
    void anOldAliveMessageIsNeitherCheckedNorPassedOn() {
        receive(alive(other, 100, 5));
        int checked = peer.verifications;

        receive(alive(other, 100, 5), alive(other, 100, 4), alive(other, 99, 9));

        assertThat(peer.verifications).isEqualTo(checked);
        assertThat(peer.gossiped).hasSize(1);
        assertThat(peer.meters.value("gossip_discovery_duplicates")).isEqualTo(3);
    }

    @Test
    void copiesThatArriveWhileTheFirstIsBeingCheckedAreNotChecked() {
        peer.loop.setWorkDuration(Duration.ofMillis(20));
        SignedGossipMessage message = alive(other, 100, 1);

        receive(message, message, message);

        assertThat(peer.verifications).isEqualTo(1);
        assertThat(peer.gossiped).hasSize(1);
    }

    @Test
    void aMessageThatBecameOldWhileItWasCheckedChangesNothing() {
        peer.loop.setWorkDuration(Duration.ofMillis(20));

        receive(alive(other, 100, 2), alive(other, 100, 1));

        assertThat(peer.gossiped).hasSize(1);
        assertThat(peer.discovery.membership().lookup(other.pkiId())).isPresent();
    }

    @Test
    void aMessageFirstLearnedFromAResponseIsPassedOnWithoutAnotherCheck() {
        SignedGossipMessage message = alive(other, 100, 1);
        receive(response(message));
        int checked = peer.verifications;
        assertThat(peer.gossiped).isEmpty();

        receive(message, message);

        assertThat(peer.verifications).isEqualTo(checked);
        assertThat(peer.gossiped).hasSize(1);
    }

    @Test
    void aForgedAliveMessageIsRefused() {
        receive(forged(alive(other, 100, 1)));

        assertThat(peer.knows(other)).isFalse();
        assertThat(peer.gossiped).isEmpty();
        assertThat(peer.meters.rejected("bad-alive-signature")).isEqualTo(1);
        assertThat(peer.identities.get(other.pkiId(), peer.loop.wallTime())).isEmpty();
    }

    @Test
    void anAliveMessageWithoutIdentityOfAnUnknownPeerIsDroppedAndItsSenderNotBlamed() {
        receive(signed(content(other.identity, new Timestamp(100, 1), ""), other.identity));

        assertThat(peer.knows(other)).isFalse();
        assertThat(peer.meters.dropped("alive-of-unknown-identity")).isEqualTo(1);
        assertThat(peer.meters.rejected("unknown-identity")).isZero();
        assertThat(peer.discovery.membership().hasStrangers()).isTrue();
    }

    @Test
    void aStrangerIsForgottenWhenNobodySpeaksOfHimAnyMore() {
        assertThat(peer.discovery.membership().hasStrangers()).isFalse();
        receive(signed(content(other.identity, new Timestamp(100, 1), ""), other.identity));

        network.run(Duration.ofSeconds(20));

        assertThat(peer.discovery.membership().hasStrangers()).isFalse();
    }

    @Test
    void anIdentityThatIsNotThatOfThePkiIdIsRefused() {
        receive(signed(
                content(other.identity, new Timestamp(100, 1), "").setIdentity(sender.identity.serialized()),
                sender.identity));

        assertThat(peer.knows(other)).isFalse();
        assertThat(peer.meters.rejected("pki-id-mismatch")).isEqualTo(1);
    }

    @Test
    void anIncompleteAliveMessageIsRefusedEverywhere() {
        AliveMessage.Builder whole = content(other.identity, new Timestamp(100, 1), "");
        SignedGossipMessage noTimestamp = signed(whole.clone().clearTimestamp(), other.identity);
        SignedGossipMessage noMembership = signed(whole.clone().clearMembership(), other.identity);
        AliveMessage.Builder anonymous = whole.clone();
        anonymous.getMembershipBuilder().clearPkiId();
        SignedGossipMessage noPkiId = signed(anonymous, other.identity);

        for (SignedGossipMessage bad : List.of(noTimestamp, noMembership, noPkiId)) {
            receive(bad, request(1, bad), response(bad));
        }

        assertThat(peer.meters.rejected("incomplete-alive")).isEqualTo(9);
    }

    @Test
    void aSecretThatIsNotSignedByThePeerSpoilsTheMessage() throws Exception {
        Envelope.Builder envelope = alive(other, 100, 1).envelope().toBuilder();
        SecretEnvelope forged = SecretEnvelope.newBuilder()
                .setPayload(ByteString.copyFromUtf8("\n\006evil:1"))
                .setSignature(ByteString.copyFromUtf8("forged"))
                .build();
        SignedGossipMessage badSecret =
                SignedGossipMessage.of(envelope.setSecretEnvelope(forged).build());
        SignedGossipMessage halfSecret = SignedGossipMessage.of(
                envelope.setSecretEnvelope(forged.toBuilder().clearSignature()).build());

        receive(badSecret, halfSecret);

        assertThat(peer.knows(other)).isFalse();
        assertThat(peer.meters.rejected("bad-alive-signature")).isEqualTo(1);
        assertThat(peer.meters.rejected("unsigned-alive")).isEqualTo(1);
    }

    /** A Go peer announces its {@code externalEndpoint} unchecked, and its siblings dial the internal endpoint. */
    @ParameterizedTest
    @ValueSource(strings = {"peer0.org1", "grpcs://peer0:7051", ":7051", "peer0:7051 ", "h:https"})
    void aPeerIsAMemberWhateverItsExternalEndpoint(String endpoint) {
        receive(signed(
                        content(other.identity, new Timestamp(100, 1), endpoint)
                                .setIdentity(other.identity.serialized()),
                        other.identity)
                .withSecret("other:7051", other.identity));

        assertThat(peer.sees(other)).isTrue();
        assertThat(peer.discovery.membership().lookup(other.pkiId())).hasValueSatisfying(member -> {
            assertThat(member.endpoint()).isEqualTo(endpoint);
            assertThat(member.preferredEndpoint()).isEqualTo("other:7051");
        });
    }

    @Test
    void anEndpointWithTheSchemeOfAGrpcResolverIsDialledWithoutIt() {
        receive(signed(
                        content(other.identity, new Timestamp(100, 1), "dns:///gate:443")
                                .setIdentity(other.identity.serialized()),
                        other.identity)
                .withSecret("passthrough:///other:7051", other.identity));

        assertThat(peer.discovery.membership().lookup(other.pkiId())).hasValueSatisfying(member -> {
            assertThat(member.endpoint()).isEqualTo("gate:443");
            assertThat(member.remotePeer().endpoint()).isEqualTo("other:7051");
        });
    }

    @Test
    void anEndpointIsKeptInAFormThatIsSafeToPrint() {
        receive(signed(
                        content(other.identity, new Timestamp(100, 1), "gate:443\n")
                                .setIdentity(other.identity.serialized()),
                        other.identity)
                .withSecret("h".repeat(10_000) + ":1", other.identity));

        assertThat(peer.discovery.membership().lookup(other.pkiId())).hasValueSatisfying(member -> {
            assertThat(member.endpoint()).isEqualTo("gate:443\\n");
            assertThat(member.internalEndpoint()).hasSizeLessThan(3_000);
        });
    }

    @Test
    void anOversizedAliveMessageIsRefused() {
        AliveMessage.Builder huge = content(other.identity, new Timestamp(100, 1), "");
        huge.getMembershipBuilder().setMetadata(ByteString.copyFrom(new byte[Alive.MAX_BYTES]));

        receive(signed(huge, other.identity));

        assertThat(peer.meters.rejected("oversized-alive")).isEqualTo(1);
    }

    @Test
    void aMessageOfAnotherKindIsRefused() {
        receive(SignedGossipMessage.unsigned(GossipMessage.getDefaultInstance()));

        assertThat(peer.meters.rejected("not-membership")).isEqualTo(1);
    }

    @Test
    void ourOwnAliveMessageIsNeitherLearnedNorPassedOn() {
        receive(alive(peer, 1, 1), peer.selfAlive());

        assertThat(peer.discovery.membership().alive()).isEmpty();
        assertThat(peer.gossiped).isEmpty();
    }

    @Test
    void aLaterMessageThatBearsOurSignatureMakesUsGoBeyondIt() {
        long later = peer.loop.wallNanos() + Duration.ofHours(5).toNanos();

        receive(alive(peer, later, 3));

        Timestamp ours = Timestamp.of(peer.selfAlive().message().getAliveMsg().getTimestamp());
        assertThat(ours.incarnation()).isEqualTo(later + 1);
        assertThat(peer.incarnations.last()).isEqualTo(later + 1);
    }

    @Test
    void aForgedLaterMessageInOurNameChangesNothing() {
        long before = peer.incarnations.last();

        receive(forged(alive(peer, before + 10, 3)));

        assertThat(peer.incarnations.last()).isEqualTo(before);
    }

    @Test
    void anIdentityRevokedMeanwhileIsNoLongerBelieved() {
        receive(alive(other, 100, 1));
        peer.crypto.revoke(other.pkiId());

        receive(alive(other, 100, 2));

        assertThat(peer.meters.rejected("bad-alive-signature")).isEqualTo(1);
    }

    @Test
    void aPeerOfAnUnknownOrganisationIsRefusedAndTheForwarderNotBlamed() {
        var stranger = ModelledCrypto.identity(new MspId("Org9MSP"), "stranger");

        receive(signed(content(stranger, new Timestamp(1, 1), "s:1").setIdentity(stranger.serialized()), stranger));

        assertThat(peer.discovery.membership().lookup(stranger.pkiId())).isEmpty();
        assertThat(peer.meters.rejected("bad-alive-signature")).isZero();
        assertThat(peer.meters.dropped("alive-of-untrusted-identity")).isEqualTo(1);
    }

    /** A Go peer may not have committed the revocation yet, and lists some peers for ever. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRevokedOrExpiredStrangerInAResponseIsRefusedAndTheResponderNotBlamed(boolean hasExpired) {
        var stranger = ModelledCrypto.identity(other.identity.mspId(), "stranger");
        if (hasExpired) {
            peer.expired.add(stranger.pkiId());
        } else {
            peer.crypto.revoke(stranger.pkiId());
        }

        receive(response(
                signed(content(stranger, new Timestamp(1, 1), "s:1").setIdentity(stranger.serialized()), stranger)));

        assertThat(peer.discovery.membership().lookup(stranger.pkiId())).isEmpty();
        assertThat(peer.meters.rejected("bad-alive-signature")).isZero();
        assertThat(peer.meters.dropped("alive-of-untrusted-identity")).isEqualTo(1);
    }

    @Test
    void metadataThatOthersWouldRefuseIsRefusedHere() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> peer.discovery.updateMetadata(ByteString.copyFrom(new byte[70_000])))
                .withMessageContaining("70000");
    }

    @Test
    void aRememberedPeerThatIsNotReadableIsPassedOver() {
        other.crash();
        TestPeer forgetful = network.peer(TestNetwork.ORG1, "forgetful");
        forgetful.saved = List.of(
                new MembershipSnapshotStore.SavedMember(ByteString.copyFromUtf8("garbage"), ""),
                new MembershipSnapshotStore.SavedMember(alive(other, 100, 1).wire(), "other:7051"));

        forgetful.start();
        receive();

        assertThat(forgetful.discovery.membership().lookup(other.pkiId()))
                .hasValueSatisfying(
                        member -> assertThat(member.internalEndpoint()).isEqualTo("other:7051"));
        assertThat(forgetful.sees(other)).isFalse();
    }
}
