package dev.grapevine.migration.replay;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Block;

/**
 * The blocks of a channel on which the two peers differ. {@code N.txt} has a line for each difference in block N, and {@code N.block} has the
 * block. Both are written before the block is committed, so a kill loses no difference.
 */
public record Differences(Path directory) {
    /** Only so many blocks are saved, because they are large and tend to show the same cause. */
    private static final int SAVED_BLOCKS = 100;

    /**
     * The differences in one block.
     *
     * @param saved the file with the block, if it was saved
     */
    public record InBlock(long block, List<String> texts, Optional<Path> saved) {}

    /** @param earlier the number of blocks that have differed before */
    void add(Block block, List<String> texts, long earlier) {
        long number = block.getHeader().getNumber();
        try {
            PrivateFiles.createFolder(directory);
            if (earlier < SAVED_BLOCKS) {
                new DurableFile(directory.resolve(number + ".block")).replace(block.toByteArray());
            }
            String lines = texts.stream()
                    .map(text -> Printable.lines(text).replace('\n', ' ') + "\n")
                    .collect(Collectors.joining());
            new DurableFile(directory.resolve(number + ".txt")).replace(lines.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the first differences, of which a single block may have thousands. */
    public List<InBlock> first(int limit) throws IOException {
        long[] numbers = FileLookup.names(directory).stream()
                .filter(name -> name.matches("\\d{1,18}\\.txt"))
                .mapToLong(name -> Long.parseLong(name.replace(".txt", "")))
                .sorted()
                .limit(limit)
                .toArray();
        List<InBlock> found = new ArrayList<>();
        int room = limit;
        for (int index = 0; index < numbers.length && room > 0; index++) {
            InBlock block = read(numbers[index], room);
            found.add(block);
            room -= block.texts().size();
        }
        return found;
    }

    private InBlock read(long number, int limit) throws IOException {
        Path file = directory.resolve(number + ".txt");
        List<String> all = Files.readAllLines(file);
        List<String> texts = new ArrayList<>(all.subList(0, Math.min(limit, all.size())));
        if (all.size() > limit) {
            texts.add("The block has " + (all.size() - limit) + " further differences, which are in " + file + ".");
        }
        return new InBlock(
                number, texts, Optional.of(directory.resolve(number + ".block")).filter(FileLookup::existsUnchecked));
    }
}
