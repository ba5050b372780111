package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.MspIdentity;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** An identity that the check has come across, and can therefore try under both configurations. */
public record KnownMember(SerializedIdentity identity, Source source) implements Signer {
    /** Where the identity was found. If it is found twice, the first source counts. */
    public enum Source {
        PEER("the peer"),
        BLOCK_SIGNER("the orderer"),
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

    public static KnownMember of(String mspId, ByteString pem, Source source) {
        return new KnownMember(
                SerializedIdentity.newBuilder().setMspid(mspId).setIdBytes(pem).build(), source);
    }

    /** Reads a serialised identity. The result is empty if it names no MSP. */
    public static Optional<KnownMember> of(ByteString serialized, Source source) {
        try {
            return Optional.of(SerializedIdentity.parseFrom(serialized))
                    .filter(identity -> !identity.getMspid().isEmpty())
                    .map(identity -> new KnownMember(identity, source));
        } catch (InvalidProtocolBufferException namesNobody) {
            return Optional.empty();
        }
    }

    @Override
    public MspId mspId() {
        return new MspId(identity.getMspid());
    }

    ByteString pem() {
        return identity.getIdBytes();
    }

    public String name() {
        return new ValidIdentity(PkiId.of(identity), mspId(), identity.toByteString(), Instant.MAX).commonName();
    }

    /** Returns why a configuration does not accept this identity. */
    Optional<Rejection> fault(ChannelConfig config) {
        Verdict<MspIdentity> read = config.msps().deserializeAny(identity.toByteString());
        return read.isAccepted() ? read.value().validate() : Optional.of(read.rejection());
    }

    @Override
    public boolean isValid(ChannelConfig config) {
        return fault(config).isEmpty();
    }

    @Override
    public boolean satisfies(ChannelConfig config, MSPPrincipal principal) {
        return config.msps()
                .deserializeAny(identity.toByteString())
                .accepted()
                .filter(read -> read.satisfies(principal).isEmpty())
                .isPresent();
    }

    /** Returns what the member may do under a configuration, in its consensus state. */
    public Set<Right> rights(ChannelConfig config) {
        return rights(config, Transition.orderers(config).maintenance());
    }

    @Override
    public String toString() {
        return Printable.of(source.noun + " " + name() + " of " + identity.getMspid());
    }
}
