package dev.grapevine.peer.setup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.TransactionHeader;
import dev.grapevine.ledger.snapshot.SnapshotMetadata;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.common.Block;

/** Finds and reads the files of the keys below {@code peer.setup}. */
final class SetupFiles {
    private static final int SNAPSHOT_DEPTH = 3;

    private SetupFiles() {}

    record Genesis(ChannelId channel, Block block, Path file) {
        ByteString hash() {
            return BlockHash.ofHeader(block.getHeader());
        }
    }

    static List<Path> blocks(Path path) throws IOException {
        return list(path, ".block");
    }

    /** Finds the snapshots at a path or below it. The depth suffices for a copy of {@code ledger.snapshots.rootDir}. */
    static List<Path> snapshots(Path path) throws IOException {
        return snapshots(path, SNAPSHOT_DEPTH);
    }

    private static List<Path> snapshots(Path path, int depth) throws IOException {
        if (path.endsWith("lost+found")) {
            return List.of();
        }
        if (SnapshotMetadata.isIn(path)) {
            return List.of(path);
        }
        List<Path> found = new ArrayList<>();
        if (depth > 0 && FileLookup.isDirectory(path)) {
            for (Path child : list(path, "")) {
                found.addAll(snapshots(child, depth - 1));
            }
        }
        return found;
    }

    static Genesis genesis(Path file) throws IOException {
        try (InputStream bytes = Files.newInputStream(file)) {
            Block block = Block.parseFrom(bytes);
            return block.getData().getDataList().stream()
                    .findFirst()
                    .flatMap(TransactionHeader::of)
                    .filter(header ->
                            header.isChannelConfiguration() && block.getHeader().getNumber() == 0)
                    .map(header -> new Genesis(new ChannelId(header.channel()), block, file))
                    .orElseThrow(() -> new IOException(file + " is not a genesis block"));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            throw new IOException(file + " is not a genesis block in binary form", e);
        }
    }

    static List<Path> packages(Path path) throws IOException {
        return list(path, ".tar.gz", ".tgz");
    }

    /** Hidden files are left out, because editors, macOS and Kubernetes put their own there. */
    private static List<Path> list(Path path, String... endings) throws IOException {
        if (!FileLookup.isDirectory(path)) {
            return List.of(path);
        }
        return FileLookup.entries(path).stream()
                .filter(file -> !String.valueOf(file.getFileName()).startsWith("."))
                .filter(file -> Stream.of(endings).anyMatch(file.toString()::endsWith))
                .toList();
    }
}
