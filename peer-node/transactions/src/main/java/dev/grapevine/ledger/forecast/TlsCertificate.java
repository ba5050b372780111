package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.proto.RefusedException;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** A consenter's TLS certificate, as the configuration has it. */
record TlsCertificate(ByteString pem) {
    /** Returns why the TLS CAs of some MSPs do not accept the certificate. */
    Optional<Rejection> refusal(Collection<Msp> trusted, ChainBuilder.Purpose purpose, Instant now) {
        List<ByteString> shown = new ArrayList<>(List.of(der(pem)));
        shown.addAll(cas(trusted, Msp::tlsAuthorityPems));
        try {
            ChainBuilder.trusting(cas(trusted, Msp::tlsRootPems)).demandTlsChain(shown, purpose, now);
            return Optional.empty();
        } catch (RefusedException refused) {
            return Optional.of(refused.rejection());
        }
    }

    /** Whether one of an MSP's TLS CAs has issued the certificate, which may have expired. */
    boolean isIssuedBy(Msp msp, Instant now) {
        return Stream.of(ChainBuilder.Purpose.values())
                .anyMatch(purpose -> refusal(List.of(msp), purpose, now)
                        .filter(why -> !why.reason().equals(ChainBuilder.OUTSIDE_VALIDITY))
                        .isEmpty());
    }

    boolean names(String host) {
        return Verdict.of(() -> ChainBuilder.alternativeNames(der(pem)))
                .accepted()
                .flatMap(names -> names)
                .filter(names -> names.hasHost(host))
                .isPresent();
    }

    private static List<ByteString> cas(Collection<Msp> msps, Function<Msp, List<ByteString>> pems) {
        return msps.stream()
                .flatMap(msp -> pems.apply(msp).stream())
                .map(TlsCertificate::der)
                .toList();
    }

    private static ByteString der(ByteString pem) {
        return Pem.first(pem).map(Pem::content).orElse(ByteString.EMPTY);
    }
}
