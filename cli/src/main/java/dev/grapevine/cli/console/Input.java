package dev.grapevine.cli.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.hyperledger.fabric.protos.common.Block;

/** Files given on the command line. */
public final class Input {
    private Input() {}

    /**
     * All bytes of a file.
     *
     * @throws CommandFailure if the file cannot be read
     */
    public static ByteString read(Path file) {
        try {
            return ByteString.copyFrom(Files.readAllBytes(file));
        } catch (IOException e) {
            throw new CommandFailure("cannot read", file, e);
        }
    }

    /**
     * Reads a protobuf message.
     *
     * @param what the name of the input, for the error
     * @throws CommandFailure if the file cannot be read or holds something else
     */
    public static <M extends MessageLite> M parse(Path file, Parser<M> parser, String what) {
        try {
            return parser.parseFrom(read(file));
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure(file + " is not a serialised " + what, e);
        }
    }

    /**
     * Reads a block.
     *
     * @throws CommandFailure if the file cannot be read or holds something else, some of which parses as an empty block
     */
    public static Block block(Path file) {
        return block(read(file))
                .filter(block -> block.hasHeader() && block.hasData())
                .orElseThrow(() -> new CommandFailure(
                        file + " is not a complete block; 'grapevine channel genesis' and 'grapevine channel fetch'"
                                + " write block files"));
    }

    private static Optional<Block> block(ByteString bytes) {
        try {
            return Optional.of(Block.parseFrom(bytes));
        } catch (InvalidProtocolBufferException somethingElse) {
            return Optional.empty();
        }
    }

    /**
     * Whatever a verdict has accepted.
     *
     * @param otherwise begins the message of the failure, which ends with the reason of the refusal
     * @throws CommandFailure if the input was refused
     */
    public static <T> T accepted(Verdict<T> verdict, String otherwise) {
        if (!verdict.isAccepted()) {
            throw new CommandFailure(otherwise + ": " + verdict.rejection().detail());
        }
        return verdict.value();
    }
}
