package dev.grapevine.ledger.snapshot;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.ledger.document.StringLiteral;
import dev.grapevine.ledger.form.JsonObject;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;

/**
 * The metadata of a snapshot.
 *
 * @param channel whose ledger it is of
 * @param last the last block that is worked in
 * @param commitHash of that block; empty for block 0, and if the ledger began before Fabric v1.4.2
 * @param hash stands for the whole snapshot: peers that agree about a ledger have equal ones
 * @param files SHA-256 of each of the other files, in hexadecimal
 */
public record SnapshotMetadata(
        ChannelId channel,
        LastBlock last,
        ByteString commitHash,
        ByteString hash,
        Map<String, String> files,
        boolean isOfCouchDb) {
    /** Some hundred times the size of real metadata. */
    private static final int MAX_BYTES = 1 << 20;

    /**
     * Reads the two files of metadata. The other files are not looked at.
     *
     * @throws InvalidSnapshotException if they are not there, malformed, or do not fit each other
     */
    public static SnapshotMetadata read(Path folder) throws IOException {
        ByteString signable = bytes(folder.resolve(SnapshotWriter.SIGNABLE));
        Members members = new Members(folder.resolve(SnapshotWriter.SIGNABLE), signable);
        Members additional = new Members(
                folder.resolve(SnapshotWriter.ADDITIONAL), bytes(folder.resolve(SnapshotWriter.ADDITIONAL)));
        ByteString hash = additional.hex("snapshot_hash");
        if (!Sha256.of(signable).equals(hash)) {
            throw new InvalidSnapshotException(SnapshotWriter.SIGNABLE + " in " + folder
                    + " does not match the hash in " + SnapshotWriter.ADDITIONAL);
        }
        String channel = members.text("channel_name");
        if (!ChannelId.isLegal(channel)) {
            throw new InvalidSnapshotException(
                    "'" + channel + "' in " + SnapshotWriter.SIGNABLE + " is not a valid channel name");
        }
        Members hashes = new Members(folder.resolve(SnapshotWriter.SIGNABLE), members.raw("snapshot_files_raw_hashes"));
        Map<String, String> files = new TreeMap<>();
        for (String file : hashes.members.keySet()) {
            files.put(file, hashes.text(file));
        }
        long number = members.number("last_block_number");
        boolean isGenesis = number == 0;
        return new SnapshotMetadata(
                new ChannelId(channel),
                new LastBlock(
                        number, members.hash("last_block_hash", false), members.hash("previous_block_hash", isGenesis)),
                additional.hash("last_block_commit_hash", true),
                hash,
                files,
                members.members.containsKey("state_db_type")
                        && members.text("state_db_type").equals("CouchDB"));
    }

    /** Whether a directory has one of the two files of metadata, and so is meant to be a snapshot. */
    public static boolean isIn(Path folder) throws IOException {
        return FileLookup.exists(folder.resolve(SnapshotWriter.SIGNABLE))
                || FileLookup.exists(folder.resolve(SnapshotWriter.ADDITIONAL));
    }

    private static ByteString bytes(Path file) throws IOException {
        if (!FileLookup.isRegularFile(file)) {
            throw new InvalidSnapshotException("there is no " + file + ", which every snapshot directory must have");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new InvalidSnapshotException(file + " is too large for a snapshot metadata file");
        }
        return ByteString.copyFrom(Files.readAllBytes(file));
    }

    /** The members of one object. */
    private record Members(Path file, Map<String, ByteString> members) {
        Members(Path file, ByteString text) throws InvalidSnapshotException {
            this(
                    file,
                    JsonObject.read(text)
                            .orElseThrow(() -> new InvalidSnapshotException(file + " is not a JSON object")));
        }

        ByteString raw(String name) throws InvalidSnapshotException {
            ByteString value = members.get(name);
            if (value == null) {
                throw new InvalidSnapshotException(file + " lacks the field '" + name + "'");
            }
            return value;
        }

        String text(String name) throws InvalidSnapshotException {
            ByteString value = raw(name);
            if (value.byteAt(0) != '"') {
                throw new InvalidSnapshotException("'" + name + "' in " + file + " must be a string");
            }
            return StringLiteral.decode(value);
        }

        ByteString hex(String name) throws InvalidSnapshotException {
            try {
                return Hex.parse(text(name));
            } catch (IllegalArgumentException e) {
                throw new InvalidSnapshotException("'" + name + "' in " + file + " must be a hexadecimal number");
            }
        }

        ByteString hash(String name, boolean mayBeEmpty) throws InvalidSnapshotException {
            ByteString hash = hex(name);
            if (hash.size() != Sha256.LENGTH && !(mayBeEmpty && hash.isEmpty())) {
                throw new InvalidSnapshotException("'" + name + "' in " + file + " must be a hash of " + Sha256.LENGTH
                        + " bytes, and has " + hash.size());
            }
            return hash;
        }

        long number(String name) throws InvalidSnapshotException {
            try {
                return Long.parseUnsignedLong(raw(name).toStringUtf8());
            } catch (NumberFormatException e) {
                throw new InvalidSnapshotException("'" + name + "' in " + file + " must be a whole number");
            }
        }
    }
}
