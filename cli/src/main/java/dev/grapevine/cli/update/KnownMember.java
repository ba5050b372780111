package dev.grapevine.cli.update;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.crypto.policy.Signatory;
import dev.grapevine.crypto.policy.SignaturePolicy;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.common.MSPRole.MSPRoleType;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** An identity that the command has come across, and can therefore try under both configurations. */
record KnownMember(SerializedIdentity identity, Source source) {
    /** Where the identity was found. If it is found twice, the first source counts. */
    enum Source {
        PEER("the peer"),
        ORDERER("the orderer"),
        GIVEN("the member"),
        SIGNER("the signer"),
        CALLER("the caller"),
        LISTED_ADMIN("the administrator"),
        EARLIER_SIGNER("the previous update's signer");

        private final String noun;

        Source(String noun) {
            this.noun = noun;
        }
    }

    /** The things that a member may do on its own. */
    enum Right {
        MEMBER("be a member"),
        READ_ORDERERS("read from orderers"),
        READ_PEERS("read from peers"),
        WRITE("submit transactions"),
        ADMINISTER("sign as an administrator");

        private final String verb;

        Right(String verb) {
            this.verb = verb;
        }

        String verb() {
            return verb;
        }
    }

    static KnownMember of(String mspId, ByteString pem, Source source) {
        return new KnownMember(
                SerializedIdentity.newBuilder().setMspid(mspId).setIdBytes(pem).build(), source);
    }

    /** Reads a serialised identity. The result is empty if it names no MSP. */
    static Optional<KnownMember> of(ByteString serialized, Source source) {
        try {
            return Optional.of(SerializedIdentity.parseFrom(serialized))
                    .filter(identity -> !identity.getMspid().isEmpty())
                    .map(identity -> new KnownMember(identity, source));
        } catch (InvalidProtocolBufferException namesNobody) {
            return Optional.empty();
        }
    }

    MspId mspId() {
        return new MspId(identity.getMspid());
    }

    String name() {
        return new ValidIdentity(PkiId.of(identity), mspId(), identity.toByteString(), Instant.MAX).commonName();
    }

    /** Returns why a configuration does not accept this identity. */
    Optional<Rejection> fault(ChannelConfig config) {
        Verdict<MspIdentity> read = config.msps().deserializeAny(identity.toByteString());
        return read.isAccepted() ? read.value().validate() : Optional.of(read.rejection());
    }

    boolean satisfies(ChannelConfig config, MSPPrincipal principal) {
        return config.msps()
                .deserializeAny(identity.toByteString())
                .accepted()
                .filter(read -> read.satisfies(principal).isEmpty())
                .isPresent();
    }

    boolean hasRole(ChannelConfig config, MSPRoleType role) {
        return satisfies(config, SignaturePolicy.role(identity.getMspid(), role));
    }

    Set<Right> rights(ChannelConfig config) {
        Set<Right> rights = EnumSet.allOf(Right.class);
        rights.removeIf(right -> !has(config, right));
        return rights;
    }

    private boolean has(ChannelConfig config, Right right) {
        return switch (right) {
            case MEMBER -> fault(config).isEmpty();
            case READ_ORDERERS -> suffices(config, OrdererRules.readers(config));
            case READ_PEERS -> suffices(config, ChannelConfig.READERS);
            case WRITE -> suffices(config, OrdererRules.writers(config));
            case ADMINISTER -> hasRole(config, MSPRoleType.ADMIN);
        };
    }

    private boolean suffices(ChannelConfig config, String policy) {
        Signatory alone = principal -> satisfies(config, principal);
        return config.policy(policy).evaluate(List.of(alone)).isEmpty();
    }

    @Override
    public String toString() {
        return Printable.of(source.noun + " " + name() + " of " + identity.getMspid());
    }
}
