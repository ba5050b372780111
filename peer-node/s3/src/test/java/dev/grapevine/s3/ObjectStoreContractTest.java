package dev.grapevine.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.base.settings.S3Keys;
import dev.grapevine.ledger.archive.DirectoryStore;
import dev.grapevine.ledger.archive.ObjectStore;
import dev.grapevine.ledger.archive.S3Provider;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both kinds of store keep the promises of {@link ObjectStore}. */
class ObjectStoreContractTest {
    @Nested
    class InADirectory extends Contract {
        @BeforeEach
        void open(@TempDir Path directory) {
            store = new DirectoryStore(directory);
        }
    }

    @Nested
    class InS3 extends Contract {
        private StandInS3 server;

        @BeforeEach
        void open(@TempDir Path directory) throws IOException {
            server = new StandInS3();
            store = ServiceLoader.load(S3Provider.class)
                    .findFirst()
                    .orElseThrow()
                    .open(server.settings(directory).with(S3Keys.PREFIX, "/org1/peers/"));
        }

        @AfterEach
        void close() {
            store.close();
            server.close();
        }

        @Test
        void objectsLieBelowThePrefixAndMarkersOfDirectoriesAreNoObjects() throws IOException {
            store.put("lab/0/a", new Bytes(1));
            assertThat(server.objects).containsOnlyKeys("org1/peers/lab/0/a");
            server.objects.put("org1/peers/lab/0/", new byte[0]);

            assertThat(store.list("lab/0")).containsExactly("a");
            assertThat(store.describe("lab/0/a")).isEqualTo("s3://blocks/org1/peers/lab/0/a");
        }
    }

    abstract static class Contract {
        ObjectStore store;

        @Test
        void aListingHasTheObjectsDirectlyInItsDirectory() throws IOException {
            for (String name :
                    new String[] {"lab/1/a", "lab/1/bb", "lab/1/ccc", "lab/1/deeper/d", "lab/10/e", "lab/f"}) {
                store.put(name, new Bytes(name.length()));
            }

            assertThat(store.list("lab/1")).containsExactlyInAnyOrder("a", "bb", "ccc");
            assertThat(store.list("lab/2")).isEmpty();
        }

        @Test
        void rangesHaveTheWrittenBytesAndEndWithTheObject() throws IOException {
            Bytes content = new Bytes(1 << 20);
            int size = content.array.length;
            store.put("lab/a", content);

            assertThat(store.size("lab/a")).hasValue(size);
            assertThat(read(0, size)).isEqualTo(content.array);
            assertThat(read(70_000, 10)).isEqualTo(Arrays.copyOfRange(content.array, 70_000, 70_010));
            assertThat(read(size - 3, Long.MAX_VALUE)).isEqualTo(Arrays.copyOfRange(content.array, size - 3, size));
            assertThat(read(size, 10)).isEmpty();
            assertThat(read(5, 0)).isEmpty();
        }

        @Test
        void aMissingObjectIsAMissingFile() throws IOException {
            store.put("lab/b", new Bytes(1));

            assertThat(store.size("lab/a")).isEmpty();
            assertThatThrownBy(() -> read(0, 1))
                    .isInstanceOf(NoSuchFileException.class)
                    .hasMessage(store.describe("lab/a"));
        }

        @Test
        void aSecondWriteReplacesADamagedObject() throws IOException {
            store.put("lab/a", new Bytes(0));
            assertThat(store.size("lab/a")).hasValue(0);
            store.put("lab/a", new Bytes(9));

            assertThat(read(0, 9)).isEqualTo(new Bytes(9).array);
        }

        @Test
        void everyStreamOfTheContentIsClosed() throws IOException {
            AtomicInteger open = new AtomicInteger();
            store.put("lab/a", new Bytes(9) {
                @Override
                public InputStream open() {
                    open.incrementAndGet();
                    return new SequenceInputStream(
                            new ByteArrayInputStream(array) {
                                @Override
                                public void close() {
                                    open.decrementAndGet();
                                }
                            },
                            InputStream.nullInputStream());
                }
            });

            assertThat(open).hasValue(0);
        }

        @Test
        void contentThatFailsLeavesNoObject() throws IOException {
            Bytes failing = new Bytes(9) {
                @Override
                public InputStream open() {
                    return new SequenceInputStream(super.open(), new InputStream() {
                        @Override
                        public int read() throws IOException {
                            throw new IOException("the block cannot be read");
                        }

                        @Override
                        public int read(byte[] into, int offset, int length) throws IOException {
                            return read();
                        }
                    });
                }
            };

            assertThatThrownBy(() -> store.put("lab/a", failing)).hasMessageStartingWith("the block cannot be read");
            assertThat(store.list("lab")).isEmpty();
        }

        private byte[] read(long offset, long length) throws IOException {
            try (InputStream in = store.read("lab/a", offset, length)) {
                return in.readNBytes((int) Math.min(length, Integer.MAX_VALUE));
            }
        }
    }
}
