package dev.grapevine.devnet;

import com.google.common.base.Preconditions;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.proto.api.Internal;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** The saved states that have a name. They stay in the network's directory until they are deleted. One thread at a time may change them. */
@Internal
public final class NamedStates {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.-]{0,63}");

    private final DevNetwork network;
    private final DataDirectory data;

    NamedStates(DevNetwork network, DataDirectory data) {
        this.network = network;
        this.data = data;
    }

    public List<String> names() throws IOException {
        return FileLookup.names(data.namedStates()).stream()
                .filter(NAME.asMatchPredicate())
                .toList();
    }

    /** Saves the ledgers, in place of any state of that name. */
    public void save(String name) throws IOException {
        Preconditions.checkArgument(
                NAME.matcher(name).matches(),
                "'%s' is not a valid name for a state; use up to 64 letters, digits, dots, hyphens and underscores",
                name);
        DurableDirectories.create(data.namedStates());
        data.delete(
                data.replace(data.namedStates().resolve(name), network.save().directory()));
    }

    public void restore(String name) throws IOException {
        network.restore(new SavedState(existing(name)));
    }

    public void delete(String name) throws IOException {
        data.delete(existing(name));
    }

    private Path existing(String name) throws IOException {
        List<String> names = names();
        Preconditions.checkArgument(
                names.contains(name),
                "there is no saved state '%s'; the network has %s",
                name,
                names.isEmpty() ? "none" : String.join(", ", names));
        return data.namedStates().resolve(name);
    }
}
