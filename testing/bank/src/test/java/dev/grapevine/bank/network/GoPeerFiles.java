package dev.grapevine.bank.network;

import dev.grapevine.migration.takeover.GoBlockFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.protos.common.Block;

/** Writes the block file of a Go peer that has followed the channel until now. That peer has no private data. */
public final class GoPeerFiles {
    private GoPeerFiles() {}

    /** Replaces the Go peer's files in the directory of a peer that is not running. It changes nothing if the blocks cannot be read. */
    public static void write(Peer peer) throws IOException {
        List<Block> blocks = blocksOf(peer.network().keeper());
        Path data = peer.dataDirectory();
        Directories.delete(data.resolve("ledgersData"));
        GoBlockFile file = new GoBlockFile(data, Network.CHANNEL.name(), blocks.get(0));
        for (Block block : blocks.subList(1, blocks.size())) {
            file.write(block);
        }
    }

    private static List<Block> blocksOf(Peer source) {
        long height = source.height();
        List<Block> blocks = new ArrayList<>();
        try (CloseableIterator<Block> stream = source.client()
                .channel()
                .newBlockEventsRequest()
                .startBlock(0)
                .build()
                .getEvents(Client::withDeadline)) {
            while (blocks.size() < height) {
                blocks.add(stream.next());
            }
        }
        return blocks;
    }
}
