package dev.grapevine.ledger.forecast;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.msp.ChainBuilder;
import dev.grapevine.crypto.pem.Pem;
import dev.grapevine.proto.Verdict;
import java.util.Optional;

/** Reads the parts of a certificate by which orderers recognise each other. */
final class Certified {
    private Certified() {}

    /** Returns the public key in DER; empty if the text is no certificate. */
    static Optional<ByteString> key(ByteString pem) {
        return Pem.first(pem)
                .flatMap(block -> Verdict.of(() -> ChainBuilder.publicKeyInfo(block.content()))
                        .accepted());
    }

    static String commonName(ByteString pem) {
        return KnownMember.of("any", pem, KnownMember.Source.GIVEN).name();
    }
}
