package dev.grapevine.node.doctor;

import dev.grapevine.proto.extension.DialBack;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/**
 * The result of calling an address. Nothing of it has been checked.
 *
 * @param unreachable why there was no connection, if so
 * @param certificates that were shown in TLS, the leaf first
 * @param proxied whether the peer has announced another TLS certificate than the one that was shown
 * @param identity who answered; empty if nobody said
 * @param refusal why the other side ended the call; empty if it was content
 * @param dialBack whether the other side has found us at our addresses, if it has tried
 * @param end when the call was over, by our clock
 */
public record Contact(
        String address,
        Optional<String> unreachable,
        List<X509Certificate> certificates,
        boolean proxied,
        Optional<SerializedIdentity> identity,
        Optional<String> refusal,
        Optional<DialBack> dialBack,
        Instant end) {
    static final String UNKNOWN_HOST = "unknown host ";

    public Contact {
        certificates = List.copyOf(certificates);
    }

    static Contact unreachable(String address, String why, Instant end) {
        return new Contact(
                address, Optional.of(why), List.of(), false, Optional.empty(), Optional.empty(), Optional.empty(), end);
    }
}
