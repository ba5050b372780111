package dev.grapevine.node.storage;

import com.google.protobuf.ByteString;
import dev.grapevine.data.DataStorage;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.DurableFile;
import dev.grapevine.proto.Hex;
import dev.grapevine.proto.Sha256;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.LeaseVotes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shared data in a file for each scope, named by a hash of its name. What cannot be read or written costs a warning, never a start: the other
 * members have the data too.
 */
public final class FileDataStorage implements DataStorage {
    private static final Logger log = LoggerFactory.getLogger(FileDataStorage.class);
    private static final int DIGITS = 16;

    private final Path folder;

    public FileDataStorage(Path folder) {
        this.folder = folder;
    }

    private DurableFile file(Scope scope) {
        String name = Hex.of(Sha256.of(ByteString.copyFromUtf8(scope.name())));
        return new DurableFile(folder.resolve("data-" + name.substring(0, DIGITS)));
    }

    @Override
    public List<DataEntries> load(Scope scope) {
        List<DataEntries> saved = new ArrayList<>();
        try {
            ByteArrayInputStream input =
                    new ByteArrayInputStream(file(scope).read().orElse(new byte[0]));
            while (input.available() > 0) {
                saved.add(DataEntries.parseDelimitedFrom(input));
            }
        } catch (IOException e) {
            log.warn("{} is damaged; the other members have the rest", file(scope), e);
        }
        return saved;
    }

    @Override
    public void save(Scope scope, List<DataEntries> entries) {
        try (ByteArrayOutputStream output = new ByteArrayOutputStream()) {
            for (DataEntries each : entries) {
                each.writeDelimitedTo(output);
            }
            file(scope).replace(output.toByteArray());
        } catch (IOException e) {
            log.warn("cannot keep the data of {} in {}", scope, file(scope), e);
        }
    }

    private DurableFile votes() {
        return new DurableFile(folder.resolve("lease-votes"));
    }

    @Override
    public LeaseVotes loadVotes() throws IOException {
        return LeaseVotes.parseFrom(votes().read().orElse(new byte[0]));
    }

    @Override
    public void saveVotes(LeaseVotes saved) throws IOException {
        votes().replace(saved.toByteArray());
    }
}
