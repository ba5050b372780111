package dev.grapevine.crypto;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Identity;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.Policy;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.crypto.policy.SignatureSet;
import dev.grapevine.crypto.policy.SignedData;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole;

/**
 * The cryptography of a node on a network: its local MSP, and the configurations of the channels it has joined as they are
 * in force. Safe from any thread; a change of configuration replaces everything at once, so that no check ever sees half of
 * it, and readers never wait.
 */
public final class NetworkTrust implements MessageCrypto {
    private volatile Trust trust;

    /** @param local the MSP of the node's own organisation */
    public NetworkTrust(Msp local) {
        this.trust = Trust.in(local);
    }

    /**
     * Puts a channel's configuration in force, at joining and with every configuration block.
     *
     * @param configBlock number of the block that holds it
     */
    public synchronized void apply(ChannelId channel, ChannelConfig config, long configBlock) {
        Trust.TrustedChannel joined = new Trust.TrustedChannel(config, configBlock);
        trust = trust.with(channel, joined);
    }

    /** Forgets a channel; identities known through it alone are unknown from now on. */
    public synchronized void leave(ChannelId channel) {
        trust = trust.without(channel);
    }

    /** The configuration in force of a joined channel. */
    public Optional<ChannelConfig> config(ChannelId channel) {
        return trust.channel(channel).map(Trust.TrustedChannel::config);
    }

    /** Number of the block that holds it. */
    public Optional<Long> configBlock(ChannelId channel) {
        return trust.channel(channel).map(Trust.TrustedChannel::configBlock);
    }

    @Override
    public Verdict<ValidIdentity> validate(ByteString identity) {
        return trust.validate(identity)
                .map(valid -> new ValidIdentity(valid.pkiId(), valid.mspId(), valid.serialized(), valid.notAfter()));
    }

    @Override
    public Optional<MspId> organisationOf(ByteString identity) {
        return trust.deserialize(identity).map(Identity::mspId);
    }

    @Override
    public boolean verify(ByteString identity, ByteString signature, ByteString payload) {
        Trust now = trust;
        Verdict<Identity> valid = now.validate(identity);
        if (!valid.isAccepted()) {
            return false;
        }
        if (valid.value().mspId().equals(now.local().id())) {
            return valid.value().verify(signature, payload);
        }
        SignedData signed = new SignedData(identity, payload, signature);
        for (Trust.TrustedChannel joined : now.channels()) {
            if (joined.config().msps().msp(valid.value().mspId()).isPresent() && maySign(joined, signed)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean verifyByChannel(ChannelId channel, ByteString identity, ByteString signature, ByteString payload) {
        SignedData signed = new SignedData(identity, payload, signature);
        return trust.channel(channel).filter(joined -> maySign(joined, signed)).isPresent();
    }

    @Override
    public boolean satisfies(ByteString identity, Policy policy) {
        return satisfies(trust.deserialize(identity), policy);
    }

    @Override
    public boolean satisfies(ChannelId channel, ByteString identity, Policy policy) {
        return satisfies(
                config(channel)
                        .flatMap(
                                config -> config.msps().deserializeAny(identity).accepted()),
                policy);
    }

    private static boolean satisfies(Optional<? extends MspIdentity> identity, Policy policy) {
        return identity.map(found ->
                        (Signatory) principal -> found.satisfies(principal).isEmpty())
                .filter(signatory -> policy.evaluate(List.of(signatory)).isEmpty())
                .isPresent();
    }

    private static boolean maySign(Trust.TrustedChannel joined, SignedData signed) {
        ChannelConfig config = joined.config();
        return config.nodeSignatures(List.of(signed))
                .evaluate(config.policy(ChannelConfig.READERS))
                .isEmpty();
    }

    @Override
    public BlockVerdict verifyBlock(ChannelId channel, long number, ByteString block) {
        return trust.channel(channel)
                .map(joined -> new BlockVerifier(joined.config(), joined.configBlock()).verify(number, block))
                .orElseGet(() -> new BlockVerdict.Refused(unknown(channel)));
    }

    @Override
    public Verdict<Boolean> verifyHeader(ChannelId channel, ByteString block) {
        return trust.channel(channel)
                .map(joined -> new BlockVerifier(joined.config(), joined.configBlock()).verifyHeader(block))
                .orElseGet(() -> Verdict.rejected(unknown(channel)));
    }

    /** Returns who has signed, if a channel's policy accepts the signer. The configuration that has checked the signature is passed to the policy. */
    public Verdict<MspIdentity> evaluate(
            ChannelId channel, BiFunction<ChannelConfig, SignatureSet, Optional<Rejection>> policy, SignedData signed) {
        Optional<ChannelConfig> config = config(channel);
        if (config.isEmpty()) {
            return Verdict.rejected(unknown(channel));
        }
        Verdict<MspIdentity> client = config.get().msps().deserializeAny(signed.identity());
        return policy.apply(config.get(), SignatureSet.ofClient(client, signed))
                .<Verdict<MspIdentity>>map(Verdict::rejected)
                .orElse(client);
    }

    /** Checks that a signature is of a member of the node's own organisation (Fabric's local policy Members). */
    public Verdict<Identity> evaluateLocalMember(SignedData signed) {
        return evaluateLocally(MSPRole.MSPRoleType.MEMBER, signed);
    }

    /** Checks that a signature is of an administrator of the node's own organisation (Fabric's local policy Admins). */
    public Verdict<Identity> evaluateLocalAdmin(SignedData signed) {
        return evaluateLocally(MSPRole.MSPRoleType.ADMIN, signed);
    }

    private Verdict<Identity> evaluateLocally(MSPRole.MSPRoleType role, SignedData signed) {
        Msp local = trust.local();
        MSPPrincipal principal = SignaturePolicy.role(local.id().name(), role);
        return local.deserialize(signed.identity()).then(identity -> {
            boolean good = signed.isDigest()
                    ? identity.verifyDigest(signed.signature(), signed.data())
                    : identity.verify(signed.signature(), signed.data());
            if (!good) {
                return Verdict.rejected("bad-signature", "the signature was not made by " + identity);
            }
            return identity.satisfies(principal)
                    .<Verdict<Identity>>map(Verdict::rejected)
                    .orElseGet(() -> Verdict.accepted(identity));
        });
    }

    private static Rejection unknown(ChannelId channel) {
        return new Rejection("unknown-channel", channel + " is not joined");
    }
}
