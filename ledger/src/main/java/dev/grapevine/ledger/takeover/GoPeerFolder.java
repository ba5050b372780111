package dev.grapevine.ledger.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Where a Go peer keeps what below its {@code peer.fileSystemPath}. */
record GoPeerFolder(Path root) {
    /** Before a channel's name, in the keys of the database that lists the ledgers. */
    private static final ByteString STATUS = ByteString.copyFromUtf8("s");
    /** The tag of the status in a ledger's metadata. An active ledger has the default status, which is not written. */
    private static final byte STATUS_TAG = 8;

    private Path chains() {
        return root.resolve("ledgersData/chains/chains");
    }

    /** The channels that have block files; none if no Go peer has run here. */
    List<ChannelId> channels() throws IOException {
        if (Files.notExists(chains())) {
            return List.of();
        }
        try (Stream<Path> folders = Files.list(chains())) {
            return folders.map(folder -> folder.getFileName().toString())
                    .sorted()
                    .filter(ChannelId::isLegal)
                    .map(ChannelId::new)
                    .toList();
        }
    }

    /** Whether the Go peer would open the channel: it is not paused, and not half created or half removed. */
    boolean isActive(ChannelId channel) throws IOException {
        ByteString key = STATUS.concat(ByteString.copyFromUtf8(channel.name()));
        List<LevelDbFiles.Entry> versions = new ArrayList<>();
        LevelDbFiles.read(root.resolve("ledgersData/ledgerProvider"), entry -> {
            if (entry.key().equals(key)) {
                versions.add(entry);
            }
        });
        return versions.stream()
                .max(Comparator.comparingLong(LevelDbFiles.Entry::sequence))
                .map(newest -> newest.value()
                        .filter(metadata -> metadata.isEmpty() || metadata.byteAt(0) != STATUS_TAG)
                        .isPresent())
                .orElse(true);
    }

    BlockFiles blocks(ChannelId channel, long from) throws IOException {
        return BlockFiles.open(chains().resolve(channel.name()), from);
    }
}
