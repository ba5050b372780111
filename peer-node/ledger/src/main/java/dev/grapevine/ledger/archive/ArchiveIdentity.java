package dev.grapevine.ledger.archive;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.Hex;
import java.io.InputStream;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The object that tells one archive from another, and names a block of its chain. All of it is in the object's name, so one listing reads it, and
 * no peer overwrites another's. A copy of an archive has the same identity.
 *
 * @param id random
 * @param hash the header hash of that block, which is the genesis block if the writer had it
 * @param transaction the ID of a transaction in that block, by which a ledger from a later snapshot recognises the chain
 */
record ArchiveIdentity(String id, long block, ByteString hash, Optional<String> transaction)
        implements ObjectStore.Content {
    static final String DIRECTORY = "identity";
    static final String TRANSACTION = "[0-9a-f]{1,64}";

    private static final Pattern NAME =
            Pattern.compile("([0-9a-f]{16})-(0|[1-9]\\d{0,17})-([0-9a-f]{64})(?:-(" + TRANSACTION + "))?");
    private static final ByteString TEXT = ByteString.copyFromUtf8(
            "The name of this object identifies a Grapevine block archive. Keep it with the blocks.\n");

    /** Returns nothing for an object that is no identity. */
    static Optional<ArchiveIdentity> named(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(new ArchiveIdentity(
                        parts.group(1),
                        Long.parseLong(parts.group(2)),
                        ByteString.fromHex(parts.group(3)),
                        Optional.ofNullable(parts.group(4))))
                : Optional.empty();
    }

    String name() {
        return id + "-" + block + "-" + Hex.of(hash)
                + transaction.map(known -> "-" + known).orElse("");
    }

    @Override
    public long size() {
        return TEXT.size();
    }

    @Override
    public InputStream open() {
        return TEXT.newInput();
    }
}
