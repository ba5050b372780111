package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Sha256;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.state.Height;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.transientstore.TxPvtReadWriteSetWithConfigInfo;

/** Adds write sets of one channel to a stopped Go peer's transient store, where its commits look for them. */
final class GoTransientStore implements AutoCloseable {
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);
    private static final int CONTENT_LENGTH = 2 * Sha256.LENGTH;

    private final Path database;
    private final ChannelId channel;
    private final ScratchRows scratch;
    private final AddedLog log;

    /** The write sets in the files, by the name of their content and their transaction. */
    private ScratchRows.Table present;

    private boolean isChanged;

    GoTransientStore(Path database, ChannelId channel, ScratchRows scratch) throws IOException {
        this.database = database;
        this.channel = channel;
        this.scratch = scratch;
        this.present = readBack();
        this.log = new AddedLog(database);
    }

    /** Finds the write sets that a hand-back has added, if they still have the content which their keys name, and the Go peer's own. */
    private ScratchRows.Table readBack() throws IOException {
        ScratchRows.Table found = scratch.table();
        LevelDbFiles.readCurrent(database, prefix('P'), scratch, GoTransientStore::contentOf, (key, content) -> {
            int end = key.toString(StandardCharsets.ISO_8859_1).indexOf(0);
            ByteString name = key.substring(end + 1);
            if (end > 0 && !content.isEmpty() && name.startsWith(content.concat(ZERO))) {
                found.put(name.concat(key.substring(0, end)), ByteString.EMPTY);
            } else if (end > 0) {
                for (int at = 0; at < content.size(); at += CONTENT_LENGTH) {
                    found.put(
                            ownName(content.substring(at, at + CONTENT_LENGTH), key.substring(0, end)),
                            ByteString.EMPTY);
                }
            }
        });
        return found;
    }

    private static ByteString contentOf(ByteString row) {
        try {
            TxPvtReadWriteSetWithConfigInfo entry = TxPvtReadWriteSetWithConfigInfo.parseFrom(row.substring(1));
            return PrivateWriteSet.split(ByteString.EMPTY, entry).stream()
                    .map(set -> content(set.collection(), Sha256.of(set.writes())))
                    .reduce(ByteString.EMPTY, ByteString::concat);
        } catch (InvalidProtocolBufferException e) {
            // The Go peer cannot use such a row either.
            return ByteString.EMPTY;
        }
    }

    /** The Go peer tells a transaction's entries apart by random IDs. An ID that follows from the content makes a repetition add nothing. */
    private static ByteString content(Space collection, ByteString hash) {
        return ByteString.copyFromUtf8(
                Hex.of(Sha256.of(collection.qualifiedName().concat(hash))));
    }

    /** The part of a key that follows the transaction's ID, for the write set with a hash that is filed under a height. */
    static ByteString contentName(Space collection, ByteString hash, long height) {
        return content(collection, hash).concat(ZERO).concat(number(height));
    }

    /** Names a write set that the Go peer has stored itself, for a transaction that was in flight when it stopped. */
    static ByteString ownName(Space collection, ByteString hash, ByteString transaction) {
        return ownName(content(collection, hash), transaction);
    }

    private static ByteString ownName(ByteString content, ByteString transaction) {
        return content.concat(ByteString.copyFromUtf8("/")).concat(transaction).concat(ZERO);
    }

    boolean hasOwn(ByteString ownName) {
        return present.get(ownName).isPresent();
    }

    private static ByteString number(long height) {
        ByteString position = Height.ofBlock(height).toBytes();
        return position.substring(0, position.size() - 1);
    }

    /** Whether the files have a write set. An empty ID stands for any transaction. */
    boolean has(ByteString contentName, ByteString transaction) {
        AtomicBoolean isFound = new AtomicBoolean();
        present.forEach(contentName.concat(transaction), (rest, nothing) -> {
            if (transaction.isEmpty() || rest.isEmpty()) {
                isFound.set(true);
            }
        });
        return isFound.get();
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
        ByteString hash = Sha256.of(set.writes());
        if (has(contentName(set.collection(), hash, set.height()), set.transaction())) {
            return false;
        }
        ByteString name = set.transaction().concat(ZERO).concat(content(set.collection(), hash));
        ByteString height = number(set.height());
        ByteString byTransaction = name.concat(ZERO).concat(height);
        isChanged = true;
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

    /** Makes all added write sets part of the store at once, and reads them back. */
    void commit() throws IOException {
        log.commit();
        if (isChanged) {
            present = readBack();
        }
    }

    @Override
    public void close() throws IOException {
        log.close();
    }
}
