package dev.grapevine.cli.node.init;

import com.google.protobuf.ByteString;
import dev.grapevine.cli.CommandFailure;
import dev.grapevine.cli.Input;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** What folders hold, sorted by name. A folder that does not exist holds nothing. */
final class Listing {
    private Listing() {}

    static Stream<Path> files(Path folder) {
        return entries(folder).filter(Files::isRegularFile);
    }

    static Stream<Path> entries(Path folder) {
        if (!Files.isDirectory(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.sorted().toList().stream();
        } catch (IOException e) {
            throw new CommandFailure("cannot read", folder, e);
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
