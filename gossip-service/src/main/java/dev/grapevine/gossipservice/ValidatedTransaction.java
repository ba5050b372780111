package dev.grapevine.gossipservice;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.base.time.ClaimedTime;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.crypto.wire.GoProtobuf;
import dev.grapevine.proto.api.PublicApi;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.SignatureHeader;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** A transaction of a {@link ValidatedBlock}. Its content is parsed on each call, by the rules of a Go peer. */
@PublicApi
public final class ValidatedTransaction {
    private final int index;
    private final ByteString envelope;
    private final TxValidationCode code;

    ValidatedTransaction(int index, ByteString envelope, TxValidationCode code) {
        this.index = index;
        this.envelope = envelope;
        this.code = code;
    }

    /** Returns the position in the block, which counts invalid transactions too. */
    public int index() {
        return index;
    }

    /** Returns the ID that the transaction claims. It may be empty, and an invalid transaction may repeat another's. */
    public String id() {
        return TransactionHeader.of(envelope)
                .map(TransactionHeader::transactionId)
                .orElse("");
    }

    public TxValidationCode code() {
        return code;
    }

    public boolean isValid() {
        return code == TxValidationCode.VALID;
    }

    /** Returns the time of creation that the client claims, or the time 0 if the header is malformed. */
    public Instant timestamp() {
        return ClaimedTime.of(part(header().getChannelHeader(), ChannelHeader.getDefaultInstance())
                .getTimestamp());
    }

    /** Returns the client's MSP ID and certificate. An invalid transaction may name anybody, and a malformed one names nobody. */
    public SerializedIdentity creator() {
        SignatureHeader signer = part(header().getSignatureHeader(), SignatureHeader.getDefaultInstance());
        return part(signer.getCreator(), SerializedIdentity.getDefaultInstance());
    }

    private Header header() {
        return part(part(envelope, Envelope.getDefaultInstance()).getPayload(), Payload.getDefaultInstance())
                .getHeader();
    }

    private static <T extends Message> T part(ByteString bytes, T empty) {
        try {
            return GoProtobuf.parse(empty, bytes);
        } catch (InvalidProtocolBufferException e) {
            return empty;
        }
    }

    /** Returns the serialised {@code common.Envelope}, which may be malformed if the transaction is invalid. */
    public ByteString envelope() {
        return envelope;
    }

    /**
     * Returns the changes of public values, at most one for each key. An invalid transaction and a configuration have none.
     *
     * @throws IllegalStateException if the peer has called a malformed transaction valid
     */
    public List<PublicWrite> writes() {
        try {
            return isValid() ? WriteSetReader.read(envelope) : List.of();
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    /**
     * Returns the event that the chaincode has set. An invalid transaction has none.
     *
     * @throws IllegalStateException if the peer has called a malformed transaction valid
     */
    public Optional<ChaincodeEvent> event() {
        try {
            ByteString bytes = isValid() ? WriteSetReader.action(envelope).getEvents() : ByteString.EMPTY;
            return Optional.of(part(bytes, ChaincodeEvent.getDefaultInstance()))
                    .filter(event -> !event.getEventName().isEmpty());
        } catch (InvalidProtocolBufferException e) {
            throw malformed(e);
        }
    }

    private IllegalStateException malformed(InvalidProtocolBufferException cause) {
        return new IllegalStateException("transaction " + index + " is reported as valid, but is malformed", cause);
    }
}
