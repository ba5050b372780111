package dev.grapevine.s3;

import dev.grapevine.ledger.archive.ObjectStore;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Random;

/** Random content for an object. */
class Bytes implements ObjectStore.Content {
    final byte[] array;

    Bytes(int size) {
        array = new byte[size];
        new Random(size).nextBytes(array);
    }

    @Override
    public long size() {
        return array.length;
    }

    @Override
    public InputStream open() {
        return new ByteArrayInputStream(array);
    }
}
