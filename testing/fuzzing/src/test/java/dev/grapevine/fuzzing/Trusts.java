package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.TransactionScan;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.gossipservice.trust.ConfiguredTrust;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.common.ConfigEnvelope;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Policy;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** The readers of identities and signed data: identities, signatures, blocks, configurations and policies. */
final class Trusts {
    private static final ByteString SIGNED = ByteString.copyFromUtf8("what was signed");

    private Trusts() {}

    /** A serialised identity, and what it makes of a message. */
    static Target identity() {
        ConfiguredTrust trust = MadeNetwork.trust();
        List<ByteString> seeds = new ArrayList<>(List.of(MadeNetwork.peer().serialized()));
        seeds.addAll(Recorded.files("identities", ".bin"));
        seeds.addAll(Recorded.files("msp-cases/identities", ""));
        return new Target(seeds, input -> {
            var unused = List.of(
                    trust.crypto().validate(input).toString(),
                    trust.crypto().organisationOf(input),
                    trust.crypto().verify(input, SIGNED, SIGNED),
                    trust.crypto().verifyByChannel(MadeNetwork.CHANNEL, input, SIGNED, SIGNED));
        });
    }

    /** A certificate in DER, presented by somebody of our organisation. */
    static Target certificate() {
        ConfiguredTrust trust = MadeNetwork.trust();
        String mspId = MadeNetwork.PEERS.customaryMspId().name();
        ByteString own = Pem.first(MadeNetwork.PEERS.nodes().get(0).identity().pem())
                .orElseThrow()
                .content();
        ByteString authority = Pem.first(MadeNetwork.PEERS
                        .mspConfig(MadeNetwork.PEERS.customaryMspId())
                        .getRootCerts(0))
                .orElseThrow()
                .content();
        return new Target(List.of(own, authority), input -> {
            ByteString identity = SerializedIdentity.newBuilder()
                    .setMspid(mspId)
                    .setIdBytes(Pem.encode("CERTIFICATE", input))
                    .build()
                    .toByteString();
            var unused = trust.crypto().validate(identity).toString();
        });
    }

    /** A signature of a good identity. */
    static Target signature() {
        Identity signer = MadeNetwork.msp(MadeNetwork.PEERS)
                .deserialize(MadeNetwork.peer().serialized())
                .value();
        return new Target(List.of(MadeNetwork.peer().sign(SIGNED)), input -> {
            var unused = signer.verify(input, SIGNED);
        });
    }

    /** A block as another peer sends it. */
    static Target block() {
        ConfiguredTrust trust = MadeNetwork.trust();
        List<ByteString> seeds = new ArrayList<>(List.of(
                MadeNetwork.GENESIS.toByteString(),
                MadeNetwork.block(MadeNetwork.transaction(), MadeNetwork.transaction())
                        .toByteString()));
        seeds.addAll(Recorded.files("channel", ".block"));
        return new Target(seeds, input -> {
            var unused = List.of(
                    BlockHash.ofHeaderIn(input),
                    trust.crypto().verifyBlock(MadeNetwork.CHANNEL, 1, input).toString());
        });
    }

    /** A transaction as a client may have it ordered. */
    static Target transaction() {
        return new Target(List.of(MadeNetwork.transaction()), input -> {
            var unused = List.of(
                    TransactionHeader.of(input),
                    TransactionScan.check(List.of(input)),
                    TransactionScan.isWellFormed(input));
        });
    }

    /** A channel's configuration: of the channel to join, or of the next configuration block. */
    static Target configuration() throws InvalidProtocolBufferException {
        ChannelConfig current = MadeNetwork.config();
        List<ByteString> seeds = new ArrayList<>(List.of(current.message().toByteString()));
        for (ByteString block : Recorded.files("channel", ".block")) {
            seeds.addAll(configurationIn(block));
        }
        return new Target(seeds, input -> {
            Config config;
            try {
                config = Config.parseFrom(input);
            } catch (InvalidProtocolBufferException refused) {
                return;
            }
            var unused = ChannelConfig.of(MadeNetwork.CHANNEL, config, MadeNetwork.PROVIDER)
                    .toString();
        });
    }

    private static List<ByteString> configurationIn(ByteString block) throws InvalidProtocolBufferException {
        Block parsed = Block.parseFrom(block);
        boolean isConfiguration = parsed.getData().getDataCount() == 1
                && TransactionHeader.of(parsed.getData().getData(0))
                        .filter(TransactionHeader::isChannelConfiguration)
                        .isPresent();
        return isConfiguration
                ? List.of(ConfigEnvelope.parseFrom(Payload.parseFrom(
                                        Envelope.parseFrom(parsed.getData().getData(0))
                                                .getPayload())
                                .getData())
                        .getConfig()
                        .toByteString())
                : List.of();
    }

    /** A signature policy, and whom it takes. */
    static Target policy() throws InvalidProtocolBufferException {
        Policy readers = MadeNetwork.config()
                .message()
                .getChannelGroup()
                .getGroupsOrThrow("Application")
                .getGroupsOrThrow("Org1")
                .getPoliciesOrThrow("Readers")
                .getPolicy();
        Identity signer = MadeNetwork.msp(MadeNetwork.PEERS)
                .deserialize(MadeNetwork.peer().serialized())
                .value();
        List<ByteString> seeds = new ArrayList<>(List.of(readers.getValue()));
        seeds.addAll(Recorded.files("policy-cases/signature-policies", ""));
        return new Target(seeds, input -> {
            var unused = SignaturePolicy.parse(input)
                    .map(policy -> policy.evaluate(List.of((MSPPrincipal principal) ->
                            signer.satisfies(principal).isEmpty())))
                    .toString();
        });
    }
}
