package dev.grapevine.data;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SigningIdentity;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataEntry;
import dev.grapevine.proto.extension.Extension;
import java.time.Instant;

/** Publishes events as the releases before the order of events did: without a predecessor, and with a signature that ends with the TTL. */
final class EarlierPublisher {
    private final SigningIdentity identity = ModelledCrypto.identity(DataNetwork.ORGANISATION, "earlier");
    private final Version clock = new Version();

    /** Gives an event to one member, whose entries under that key the publisher has seen. */
    void publish(DataNetwork.Peer receiver, Statement event) {
        Instant now = receiver.node.wallTime();
        long end = now.plus(event.timeToLive().orElseThrow()).toEpochMilli();
        ByteString content = DataContent.newBuilder()
                .setScope(Scope.EVERYBODY.name())
                .setName(event.collection())
                .setKey(event.key())
                .setWriter(identity.pkiId().bytes())
                .setVersion(clock.next(
                        receiver.store().get(event.collection(), event.key()).version(), now))
                .setValue(event.value().orElseThrow())
                .setUntil(end)
                .setEnd(end)
                .build()
                .toByteString();
        DataEntries.Builder entries = DataEntries.newBuilder()
                .setScope(Scope.EVERYBODY.name())
                .addIdentities(identity.serialized())
                .addEntries(DataEntry.newBuilder()
                        .setContent(content)
                        .setSignature(identity.sign(UnverifiedEntry.signedBytes(content))));
        Extension message = Extension.newBuilder().setDataEntries(entries).build();
        receiver.node.execute(() -> receiver.data.receive(message, identity.pkiId(), () -> {}));
    }
}
