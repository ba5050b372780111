package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.ValidIdentity;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntry;
import java.time.Instant;

/** Entries as three writers would have signed them. */
final class Words {
    static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

    private Words() {}

    static SigningIdentity writer(int number) {
        return ModelledCrypto.identity(DataNetwork.ORGANISATION, "writer" + number);
    }

    /** @param version 1, 2, 3, ... */
    static Entry entry(int writer, long version, Statement statement) {
        SigningIdentity identity = writer(writer);
        DataContent.Builder content = DataContent.newBuilder()
                .setScope(Scope.EVERYBODY.name())
                .setName(statement.collection())
                .setKey(statement.key())
                .setWriter(identity.pkiId().bytes())
                .setVersion(Version.at(NOW) + version)
                .setEnd(NOW.plusSeconds(60).toEpochMilli())
                .addAllOverruled(statement.overruled().toNumbers());
        statement.value().ifPresent(content::setValue);
        ByteString bytes = content.build().toByteString();
        DataEntry signed = DataEntry.newBuilder()
                .setContent(bytes)
                .setSignature(identity.sign(UnverifiedEntry.signedBytes(bytes)))
                .build();
        return new Entry(
                UnverifiedEntry.of(signed).value(),
                new ValidIdentity(identity.pkiId(), identity.mspId(), identity.serialized(), Instant.MAX),
                "writer" + writer);
    }
}
