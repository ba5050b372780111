package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.generate.BlockSigner;
import dev.grapevine.crypto.generate.ChannelProfile;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.generate.MemberMaterial;
import dev.grapevine.crypto.generate.OrganisationMaterial;
import dev.grapevine.crypto.generate.OrganisationSpec;
import dev.grapevine.crypto.generate.SignedEnvelope;
import dev.grapevine.crypto.generate.Validity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspVersion;
import dev.grapevine.crypto.msp.X509SigningIdentity;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.gossipservice.trust.ConfiguredTrust;
import dev.grapevine.proto.ChannelId;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.HeaderType;

/** An organisation, an ordering service and their channel, with real certificates; the same in every run. */
final class MadeNetwork {
    static final ChannelId CHANNEL = new ChannelId("made");
    static final SignatureProvider PROVIDER = SignatureProvider.bouncyCastle();
    static final Instant NOW = Instant.parse("2026-11-21T00:00:00Z");
    static final OrganisationMaterial PEERS = generate(OrganisationSpec.peers("Org1", "org1.example", 2));
    static final OrganisationMaterial ORDERERS = generate(OrganisationSpec.orderers("Orderer", "orderer.example", 1));
    static final Block GENESIS = genesis();

    private MadeNetwork() {}

    private static OrganisationMaterial generate(OrganisationSpec spec) {
        return OrganisationMaterial.generate(spec, Validity.startingNow(NOW), new Random(1));
    }

    private static Block genesis() {
        return GenesisBlock.of(ChannelProfile.of(
                CHANNEL,
                List.of(ChannelProfile.Organisation.ofPeers("Org1", PEERS.mspConfig(PEERS.customaryMspId()))),
                List.of(ChannelProfile.Organisation.ofOrderers(
                        "Orderers", ORDERERS.mspConfig(ORDERERS.customaryMspId()), "orderer:7050")),
                NOW));
    }

    static Msp msp(OrganisationMaterial organisation) {
        return Msp.of(organisation.mspConfig(organisation.customaryMspId()), MspVersion.V1_4_3, PROVIDER)
                .value();
    }

    static X509SigningIdentity identity(OrganisationMaterial organisation, MemberMaterial member) {
        return member.identity().signingIdentity(msp(organisation), PROVIDER).value();
    }

    static X509SigningIdentity peer() {
        return identity(PEERS, PEERS.nodes().get(0));
    }

    static ChannelConfig config() {
        return ChannelConfig.ofBlock(GENESIS, PROVIDER).value();
    }

    /** The trust of a peer that has joined the channel. */
    static ConfiguredTrust trust() {
        ConfiguredTrust trust = new ConfiguredTrust(msp(PEERS), PROVIDER);
        trust.open(CHANNEL, GENESIS.toByteString()).value();
        return trust;
    }

    /** A transaction of a member. */
    static ByteString transaction() {
        return SignedEnvelope.of(
                        CHANNEL, HeaderType.ENDORSER_TRANSACTION, ByteString.copyFromUtf8("a transaction"), peer())
                .toByteString();
    }

    /** A block that the ordering service has signed, whatever is in it. */
    static Block block(ByteString... transactions) {
        return new BlockSigner(identity(ORDERERS, ORDERERS.nodes().get(0)))
                .make(1, ByteString.EMPTY, List.of(transactions), 0);
    }
}
