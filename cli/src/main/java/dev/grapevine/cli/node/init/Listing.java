package dev.grapevine.cli.node.init;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What folders hold, sorted by name. A folder that does not exist holds nothing. */
final class Listing {
    private Listing() {}

    static Stream<Path> files(Path folder) {
        try {
            return FileLookup.files(folder).stream();
        } catch (IOException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    static Stream<Path> entries(Path folder) {
        try {
            return FileLookup.entries(folder).stream();
        } catch (IOException e) {
            throw new CommandFailure(Printable.reason(e));
        }
    }

    /** The contents of PEM files as one text, each content once. */
    static ByteString pem(Stream<Path> files) {
        return joined(files.map(Input::read));
    }

    static ByteString joined(Stream<ByteString> pems) {
        return ByteString.copyFrom(pems.flatMap(text -> Pem.all(text).stream())
                .map(block -> Pem.encode(block.type(), block.content()))
                .distinct()
                .toList());
    }
}
