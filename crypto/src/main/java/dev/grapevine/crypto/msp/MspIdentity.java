package dev.grapevine.crypto.msp;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.sign.SignatureBatch;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.hyperledger.fabric.protos.common.MSPPrincipal;

/** An identity that an MSP has read: a certificate, or an Idemix pseudonym. Clients and signers may be either, but nodes have certificates. */
public sealed interface MspIdentity permits Identity, IdemixIdentity, ForeignIdentity {
    MspId mspId();

    /** Returns the bytes by which policies count the signers of one MSP only once. */
    ByteString identifier();

    /** Returns the serialised identity as its MSP writes it, which may differ from what was received. */
    ByteString canonical();

    /** Returns the last moment at which the identity may call a peer. */
    Instant notAfter();

    /** Returns why the MSP does not recognise this identity, or nothing if it is valid. */
    Optional<Rejection> validate();

    /** Returns whether the signature is of this identity's key, whether or not the identity is valid. */
    boolean verify(ByteString signature, ByteString message);

    /** As {@link #verify}, for a signature that will come again: the next check of a good one costs only a hash. */
    boolean verifyAndRemember(ByteString signature, ByteString message);

    /** Adds a signature to a batch, and returns the result that {@link #verify} gives. */
    default BooleanSupplier verifyIn(SignatureBatch batch, ByteString signature, ByteString message) {
        return () -> verify(signature, message);
    }

    /** Returns why this identity is not what the principal demands, or nothing if it is. */
    Optional<Rejection> satisfies(MSPPrincipal principal);
}
