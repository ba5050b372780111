package dev.grapevine.services;

import static dev.grapevine.ledger.RecordedChain.CHANNEL;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.node.TestOrganisation;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.services.AccessControl.LocalRole;
import dev.grapevine.services.deliver.AuthorisedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigGroup;
import org.hyperledger.fabric.protos.common.ConfigValue;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Metadata;
import org.hyperledger.fabric.protos.common.MetadataSignature;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ACLs;
import org.hyperledger.fabric.protos.peer.APIResource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChannelAccessTest {
    private static final ByteString REQUEST = ByteString.copyFromUtf8("a request");
    private static final Clock EARLY = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

    @TempDir
    Path folder;

    @Test
    void anExpiredCertificateIsGoodForNothing() throws IOException {
        TestOrganisation organisation = TestOrganisation.peers("Org1", 1, folder);
        X509SigningIdentity admin =
                organisation.identity(organisation.material().admin());
        NetworkTrust trust = new NetworkTrust(organisation.msp());
        Instant end = admin.identity().notAfter();

        assertThat(checkedAt(end.minusSeconds(1), trust, admin)).isEmpty();
        assertThat(checkedAt(end.plusSeconds(1), trust, admin))
                .map(Rejection::reason)
                .hasValue("expired-certificate");
    }

    @Test
    void theGrapevineChaincodeFollowsTheAclOfBlockEventsUnlessItHasItsOwn() throws IOException {
        SignedData client = recordedClient("");
        String closed = "/Channel/Orderer/Admins";
        ChannelAccess usual = new ChannelAccess(trustWith(Map.of()), EARLY);
        ChannelAccess restricted =
                new ChannelAccess(trustWith(Map.of("event/Block", closed, "grapevine/GetState", "Readers")), EARLY);

        for (String resource :
                List.of("grapevine/GetStateByRange", "grapevine/GetHistoryForKey", "grapevine/GetPrivateData")) {
            assertThat(usual.checkChannel(CHANNEL, resource, client))
                    .as(resource)
                    .isEmpty();
            assertThat(restricted.checkChannel(CHANNEL, resource, client))
                    .as(resource)
                    .isPresent();
        }
        assertThat(restricted.checkChannel(CHANNEL, "grapevine/GetState", client))
                .isEmpty();
        assertThat(restricted.checkChannel(CHANNEL, "qscc/GetChainInfo", client))
                .isEmpty();
    }

    @Test
    void aWriterOfTheOrderingServiceMayNotSubmit() throws IOException {
        Block block = RecordedLedger.BLOCKS.get(11);
        MetadataSignature signature =
                Metadata.parseFrom(block.getMetadata().getMetadata(0)).getSignatures(0);
        ByteString orderer =
                SignatureHeader.parseFrom(signature.getSignatureHeader()).getCreator();
        ChannelAccess access = new ChannelAccess(trustWith(Map.of()), EARLY);
        ChannelAccess lenient = new ChannelAccess(trustWith(Map.of("gateway/Submit", "/Channel/Writers")), EARLY);

        assertThat(access.checkRight(CHANNEL.name(), "gateway/Submit", orderer)).isPresent();
        assertThat(lenient.checkRight(CHANNEL.name(), "gateway/Submit", orderer))
                .isEmpty();
    }

    @Test
    void anAdmittedClientStillNeedsAGoodSignatureAndACurrentCertificate() throws IOException {
        SignedData client = recordedClient("");
        SignedData forged = new SignedData(client.identity(), REQUEST, client.signature());
        AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
        ChannelAccess access =
                new ChannelAccess(trustWith(Map.of()), ((InstantSource) now::get).withZone(ZoneOffset.UTC));

        assertThat(access.checkChannel(CHANNEL, "gateway/Submit", client)).isEmpty();
        assertThat(access.checkChannel(CHANNEL, "gateway/Submit", forged)).isPresent();
        assertThat(access.checkChannel(CHANNEL, "gateway/Submit", client)).isEmpty();
        now.set(access.expiry(CHANNEL, client).orElseThrow().plusSeconds(1));
        assertThat(access.checkChannel(CHANNEL, "gateway/Submit", client))
                .map(Rejection::reason)
                .hasValue("expired-certificate");
    }

    @Test
    void localRefusalsHaveFabricsWords() throws IOException {
        TestOrganisation own = TestOrganisation.peers("Org1", 1, folder.resolve("own"));
        TestOrganisation other = TestOrganisation.peers("Org2", 1, folder.resolve("other"));
        ChannelAccess access = new ChannelAccess(new NetworkTrust(own.msp()), Clock.systemUTC());
        SignedData peer = signedBy(own.identity(own.material().nodes().get(0)));
        SignedData stranger = signedBy(other.identity(other.material().admin()));

        assertThat(access.checkLocalAdmin(peer).orElseThrow().detail())
                .isEqualTo("Failed verifying that proposal's creator satisfies local MSP principal during channelless"
                        + " check policy with policy [Admins]: [The identity is not an admin under this MSP [Org1MSP]:"
                        + " The identity does not contain OU [ADMIN], MSP: [Org1MSP]]");
        assertThat(access.checkLocalAdmin(stranger).orElseThrow().detail())
                .isEqualTo("Failed deserializing proposal creator during channelless check policy with policy [Admins]:"
                        + " [expected MSP ID Org1MSP, received Org2MSP]");
        assertThat(access.checkMember("", stranger).orElseThrow().detail())
                .isEqualTo(
                        "access denied: channel [] creator org unknown, creator is malformed; expected MSP ID Org1MSP,"
                                + " received Org2MSP");
    }

    private static SignedData signedBy(X509SigningIdentity signer) {
        return new SignedData(signer.serialized(), REQUEST, signer.sign(REQUEST));
    }

    @Test
    void refusalsByAPolicyHaveFabricsWords() throws IOException {
        SignedData client = recordedClient("");
        String orderers = "/Channel/Orderer/"
                + RecordedLedger.CONFIG.orderer().orElseThrow().organisations().firstKey() + "/Admins";
        ChannelAccess access = new ChannelAccess(trustWith(Map.of("qscc/GetChainInfo", orderers)), EARLY);
        String ofAcl = "failed evaluating policy on signed data during check policy [" + orderers
                + "]: [signature set did not satisfy policy]";
        SignedData forged = new SignedData(client.identity(), ByteString.EMPTY, client.signature());

        assertThat(access.checkChannel(CHANNEL, "qscc/GetChainInfo", client).map(Rejection::detail))
                .hasValue(ofAcl);
        assertThat(access.checkRight(CHANNEL.name(), "qscc/GetChainInfo", client.identity())
                        .map(Rejection::detail))
                .hasValue(ofAcl);
        assertThat(access.checkChannel(CHANNEL, "qscc/GetBlockByHash", forged).map(Rejection::detail))
                .hasValue("Failed evaluating policy on signed data during check policy on channel [" + CHANNEL.name()
                        + "] with policy [/Channel/Application/Readers]: [implicit policy evaluation failed - 0"
                        + " sub-policies were satisfied, but this policy requires 1 of the 'Readers' sub-policies to be"
                        + " satisfied]");
    }

    /** The channel's MSP ignores what follows a certificate, whereas gossip refuses such an identity. */
    @ParameterizedTest
    @ValueSource(strings = {"", "\n"})
    void aStreamEndsWithTheCertificateOfItsClient(String afterThePem) throws IOException {
        SignedData client = recordedClient(afterThePem);
        Instant end = RecordedLedger.CONFIG
                .msps()
                .deserialize(client.identity())
                .value()
                .notAfter();
        AtomicReference<Instant> now = new AtomicReference<>(end);
        Clock clock = ((InstantSource) now::get).withZone(ZoneOffset.UTC);
        NetworkTrust trust = trustWith(Map.of());
        try (RecordedLedger ledger = new RecordedLedger(folder)) {
            ServedChannel channel = new ServedChannel(
                    ledger.channels.find(CHANNEL).orElseThrow().ledger(),
                    Runnable::run,
                    trust,
                    new ChannelAccess(trust, clock));
            AuthorisedReader reader = new AuthorisedReader(channel.forReadersOf("event/Block"), client, clock);

            assertThat(reader.mayStay()).isTrue();
            now.set(end.plusSeconds(1));
            assertThat(reader.mayStay()).isFalse();
        }
    }

    /** A request that a client of the recorded channel has signed. */
    private static SignedData recordedClient(String afterThePem) throws IOException {
        Envelope envelope =
                Envelope.parseFrom(RecordedLedger.BLOCKS.get(11).getData().getData(0));
        SerializedIdentity creator = SerializedIdentity.parseFrom(SignatureHeader.parseFrom(
                        Payload.parseFrom(envelope.getPayload()).getHeader().getSignatureHeader())
                .getCreator());
        ByteString identity = creator.toBuilder()
                .setIdBytes(creator.getIdBytes().concat(ByteString.copyFromUtf8(afterThePem)))
                .build()
                .toByteString();
        return new SignedData(identity, envelope.getPayload(), envelope.getSignature());
    }

    /** Trusts the recorded channel, with these ACLs in place of its own. */
    private static NetworkTrust trustWith(Map<String, String> policies) {
        ACLs.Builder acls = ACLs.newBuilder();
        policies.forEach((resource, policy) -> acls.putAcls(
                resource, APIResource.newBuilder().setPolicyRef(policy).build()));
        Config.Builder message = RecordedLedger.CONFIG.message().toBuilder();
        ConfigGroup application = message.getChannelGroup().getGroupsOrThrow("Application").toBuilder()
                .putValues(
                        "ACLs",
                        ConfigValue.newBuilder()
                                .setValue(acls.build().toByteString())
                                .build())
                .build();
        message.getChannelGroupBuilder().putGroups("Application", application);
        ChannelConfig config = ChannelConfig.of(CHANNEL, message.build(), SignatureProvider.fastest())
                .value();
        NetworkTrust trust =
                new NetworkTrust(config.msps().msp(new MspId("Org1MSP")).orElseThrow());
        trust.apply(CHANNEL, config, 0);
        return trust;
    }

    private static Optional<Rejection> checkedAt(Instant time, NetworkTrust trust, SigningIdentity caller) {
        return new ChannelAccess(trust, Clock.fixed(time, ZoneOffset.UTC))
                .checkLocal(LocalRole.ADMIN, new SignedData(caller.serialized(), REQUEST, caller.sign(REQUEST)));
    }
}
