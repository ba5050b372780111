package dev.grapevine.ledger.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Sha256;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;

/** Adds write sets of one channel to a stopped Go peer's transient store, where its commits look for them. */
final class GoTransientStore implements AutoCloseable {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    private final ChannelId channel;
    private final Set<ByteString> present;
    private final AddedLog log;

    GoTransientStore(Path database, ChannelId channel) throws IOException {
        this.channel = channel;
        this.present = LevelDbFiles.current(database, prefix('T')).keySet();
        this.log = new AddedLog(database);
    }

    /** The Go peer splits its keys at zeros. No valid transaction has one in its ID. */
    static boolean canHold(PrivateWriteSet set) {
        return !set.transaction().isEmpty() && set.transaction().toStringUtf8().indexOf(0) < 0;
    }

    /**
     * Adds a write set with the two index rows by which the Go peer removes it: when its transaction is committed, or when the chain has left
     * its height behind.
     *
     * @return false if an earlier run has added it
     */
    boolean add(PrivateWriteSet set) throws IOException {
        // The Go peer tells a transaction's entries apart by random IDs. An ID that follows from the content makes a
        // repetition add nothing.
        ByteString content = Sha256.of(set.collection().qualifiedName().concat(Sha256.of(set.writes())));
        ByteString name = set.transaction().concat(ZERO).concat(ByteString.copyFromUtf8(Hex.of(content)));
        ByteString position = Height.ofBlock(set.height()).toBytes();
        ByteString height = position.substring(0, position.size() - 1);
        ByteString byTransaction = name.concat(ZERO).concat(height);
        if (present.contains(prefix('T').concat(byTransaction))) {
            return false;
        }
        log.add(Map.of(
                prefix('P').concat(byTransaction), ZERO.concat(entry(set).toByteString()),
                prefix('T').concat(byTransaction), ByteString.EMPTY,
                prefix('H').concat(height).concat(ZERO).concat(name), ByteString.EMPTY));
        return true;
    }

    private ByteString prefix(char kindOfRow) {
        return ByteString.copyFromUtf8(channel + "\0" + kindOfRow + "\0");
    }

    /** The Go peer needs the collection's definition only to serve the write set to other peers before its own commit. */
    private static TxPvtReadWriteSetWithConfigInfo entry(PrivateWriteSet set) {
        TxPvtReadWriteSetWithConfigInfo.Builder entry =
                TxPvtReadWriteSetWithConfigInfo.newBuilder().setEndorsedAt(set.height());
        String chaincode = set.collection().namespace().toStringUtf8();
        entry.getPvtRwsetBuilder()
                .addNsPvtRwsetBuilder()
                .setNamespace(chaincode)
                .addCollectionPvtRwsetBuilder()
                .setCollectionName(set.collection().collection().toStringUtf8())
                .setRwset(set.writes());
        set.definition().ifPresent(definition -> {
            CollectionConfigPackage.Builder all = CollectionConfigPackage.newBuilder();
            all.addConfigBuilder().setStaticCollectionConfig(definition);
            entry.putCollectionConfigs(chaincode, all.build());
        });
        return entry.build();
    }

    /** Makes all added write sets part of the store at once. */
    void commit() throws IOException {
        log.commit();
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
