package dev.grapevine.ledger.blockstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.ledger.chain.KeyModification;
import dev.grapevine.ledger.form.ClaimedTime;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;

/** Reads the history of a key out of stored transactions. */
final class Modifications {
    private Modifications() {}

    /** Finds the write of a key in a transaction that is known to have written it. If it did so twice, the first counts, as in Fabric. */
    static KeyModification find(ByteString entry, Space space, ByteString key, Height version)
            throws InvalidProtocolBufferException {
        KeyAccess.Write write = Optional.ofNullable(
                        TransactionParser.parse(entry).invocation())
                .stream()
                .flatMap(invocation -> invocation.changes().namespaces().stream())
                .filter(namespace -> namespace.publicKeys().space().equals(space))
                .flatMap(namespace -> namespace.publicKeys().writes().stream())
                .filter(next -> next.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new InvalidProtocolBufferException("the transaction does not write the key"));
        ChannelHeader header = ChannelHeader.parseFrom(
                Payload.parseFrom(Envelope.parseFrom(entry).getPayload())
                        .getHeader()
                        .getChannelHeader());
        return new KeyModification(
                version, header.getTxId(), ClaimedTime.of(header.getTimestamp()), write.value(), write.isDeletion());
    }
}
