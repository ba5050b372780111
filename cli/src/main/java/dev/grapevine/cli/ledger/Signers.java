package dev.grapevine.cli.ledger;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.protobuf.ByteString;
import dev.grapevine.cli.console.KeyText;
import dev.grapevine.cli.inspect.IdentityView;
import dev.grapevine.ledger.form.EntryParts;
import dev.grapevine.ledger.reason.ClientText;
import org.hyperledger.fabric.protos.msp.SerializedIdentity;

/** Describes the creators and endorsers of transactions. It caches them, because parsing a certificate takes longer than showing a transaction. */
final class Signers {
    private static final int CACHED_BYTES = 4 << 20;

    /** The objects of one description take about so much, however short the identity is. */
    private static final int ENTRY_BYTES = 1 << 10;

    /** One identity in both output formats. */
    record Signer(ObjectNode json, String text) {}

    private final LoadingCache<ByteString, Signer> known = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(CACHED_BYTES)
            .weigher((ByteString identity, Signer signer) -> ENTRY_BYTES + identity.size())
            .build(CacheLoader.from(Signers::describe));

    /** Describes a serialised msp.SerializedIdentity, which may be malformed. */
    Signer of(ByteString identity) {
        Signer signer = known.getIfPresent(identity);
        // A slice as the key would keep its whole transaction on the heap.
        return signer != null ? signer : known.getUnchecked(ByteString.copyFrom(identity.asReadOnlyByteBuffer()));
    }

    private static Signer describe(ByteString serialised) {
        SerializedIdentity identity = EntryParts.identity(serialised).toMessage(SerializedIdentity.parser());
        ObjectNode json = IdentityView.of(identity).retain("msp_id", "pki_id", "subject");
        String name = json.has("subject")
                ? KeyText.of(json.get("subject").asText())
                : "(no X.509 certificate; PKI-ID " + json.get("pki_id").asText() + ")";
        return new Signer(json, ClientText.name(identity.getMspidBytes()) + " " + name);
    }
}
