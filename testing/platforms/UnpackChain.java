import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;

/** Writes the recorded chain on the standard input to a directory, in the form that {@code ledger replay} reads. */
final class UnpackChain {
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createDirectories(Path.of(arguments[0]));
        for (Block block = Block.parseDelimitedFrom(System.in); block != null; block = Block.parseDelimitedFrom(System.in)) {
            Files.write(directory.resolve(block.getHeader().getNumber() + ".block"), block.toByteArray());
        }
    }
}
