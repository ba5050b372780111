package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.rocks.RocksLibrary;
import dev.grapevine.ledger.rocks.TableRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteOptions;

/** A temporary database for sorted maps that may exceed the heap. Its methods throw {@link UncheckedIOException} if the disk fails. */
final class ScratchRows implements AutoCloseable {
    private static final long WRITE_BUFFER = 8 << 20;

    private final Path directory;
    private final Options options;
    private final WriteOptions unlogged;
    private final RocksDB db;
    private int tables;

    /** Replaces whatever a killed process has left in the directory. */
    ScratchRows(Path directory) throws IOException {
        RocksLibrary.load();
        PrivateFiles.deleteTree(directory);
        PrivateFiles.createFolder(directory);
        this.directory = directory;
        this.options = new Options()
                .setCreateIfMissing(true)
                .setWriteBufferSize(WRITE_BUFFER)
                .setAvoidFlushDuringShutdown(true);
        this.unlogged = new WriteOptions().setDisableWAL(true);
        try {
            this.db = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            unlogged.close();
            options.close();
            throw failure(e).getCause();
        }
    }

    /** Returns a new, empty map. */
    Table table() {
        return new Table(ByteString.copyFromUtf8(tables++ + "/"));
    }

    /** A map whose keys are in the order of their bytes. */
    final class Table {
        private final ByteString name;
        private boolean isEmpty = true;

        private Table(ByteString name) {
            this.name = name;
        }

        boolean isEmpty() {
            return isEmpty;
        }

        void put(ByteString key, ByteString value) {
            try {
                db.put(unlogged, name.concat(key).toByteArray(), value.toByteArray());
                isEmpty = false;
            } catch (RocksDBException e) {
                throw failure(e);
            }
        }

        Optional<ByteString> get(ByteString key) {
            try {
                return Optional.ofNullable(db.get(name.concat(key).toByteArray()))
                        .map(UnsafeByteOperations::unsafeWrap);
            } catch (RocksDBException e) {
                throw failure(e);
            }
        }

        /** Visits the rows whose keys begin with a prefix. The visitor gets the rest of each key, and may write to other maps. */
        void forEach(ByteString prefix, BiConsumer<ByteString, ByteString> visitor) {
            byte[] start = name.concat(prefix).toByteArray();
            try (RocksIterator rows = db.newIterator()) {
                for (rows.seek(start); rows.isValid() && TableRows.beginsWith(rows.key(), start); rows.next()) {
                    visitor.accept(
                            UnsafeByteOperations.unsafeWrap(rows.key()).substring(start.length),
                            UnsafeByteOperations.unsafeWrap(rows.value()));
                }
                rows.status();
            } catch (RocksDBException e) {
                throw failure(e);
            }
        }
    }

    private UncheckedIOException failure(RocksDBException cause) {
        return new UncheckedIOException(new IOException("cannot use the temporary database in " + directory, cause));
    }

    @Override
    public void close() throws IOException {
        db.close();
        unlogged.close();
        options.close();
        PrivateFiles.deleteTree(directory);
    }
}
