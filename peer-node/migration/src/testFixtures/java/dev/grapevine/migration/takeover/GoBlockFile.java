package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import dev.grapevine.crypto.BlockHash;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadata;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Metadata;

/** Writes a chain as a Go peer stores it. */
public final class GoBlockFile {
    private final Path file;
    private BlockHeader last;

    public GoBlockFile(Path data, String channel, Block first) throws IOException {
        file = Files.createDirectories(data.resolve("ledgersData/chains/chains/" + channel))
                .resolve("blockfile_000000");
        write(first);
    }

    /** Appends a block whose transactions are all marked as valid. It has no commit hash. */
    public void append(List<Envelope> transactions) throws IOException {
        append(next(transactions), ByteString.copyFrom(new byte[transactions.size()]), ByteString.EMPTY);
    }

    /** Makes the next block as an orderer would, without appending it. */
    public Block next(List<Envelope> transactions) {
        Block.Builder block = Block.newBuilder()
                .setData(BlockData.newBuilder()
                        .addAllData(transactions.stream()
                                .map(Envelope::toByteString)
                                .toList()));
        return block.setHeader(BlockHeader.newBuilder()
                        .setNumber(last.getNumber() + 1)
                        .setPreviousHash(BlockHash.ofHeader(last))
                        .setDataHash(BlockHash.ofData(block.build())))
                .build();
    }

    /** Appends a block with validation results, and returns it as it is stored. An empty commit hash is left out. */
    public Block append(Block block, ByteString codes, ByteString commitHash) throws IOException {
        BlockMetadata.Builder metadata = BlockMetadata.newBuilder()
                .addAllMetadata(List.of(ByteString.EMPTY, ByteString.EMPTY, codes, ByteString.EMPTY));
        if (!commitHash.isEmpty()) {
            metadata.addMetadata(
                    Metadata.newBuilder().setValue(commitHash).build().toByteString());
        }
        Block stored = block.toBuilder().setMetadata(metadata).build();
        write(stored);
        return stored;
    }

    /** Appends a block with the metadata that it has. */
    public void write(Block block) throws IOException {
        last = block.getHeader();
        ByteString.Output record = ByteString.newOutput();
        CodedOutputStream fields = CodedOutputStream.newInstance(record);
        fields.writeUInt64NoTag(last.getNumber());
        fields.writeBytesNoTag(last.getDataHash());
        fields.writeBytesNoTag(last.getPreviousHash());
        for (List<ByteString> items :
                List.of(block.getData().getDataList(), block.getMetadata().getMetadataList())) {
            fields.writeUInt64NoTag(items.size());
            for (ByteString item : items) {
                fields.writeBytesNoTag(item);
            }
        }
        fields.flush();
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
            CodedOutputStream records = CodedOutputStream.newInstance(out);
            records.writeBytesNoTag(record.toByteString());
            records.flush();
        }
    }
}
