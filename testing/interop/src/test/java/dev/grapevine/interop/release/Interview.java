package dev.grapevine.interop.release;

import com.google.protobuf.ByteString;
import dev.grapevine.interop.lab.LoneGoPeer;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;

/** Starts the peers that one part of the comparison asks, and collects their answers. */
final class Interview {
    /** A peer that has not committed a block after this time has stopped at it. */
    static final Duration PATIENCE = Duration.ofSeconds(15);

    private final Answers answers = new Answers();
    private final Path folder;
    private int peers;

    Interview(Path folder) {
        this.folder = folder;
    }

    Answers answers() {
        return answers;
    }

    LoneGoPeer start(StateDatabase database, LoneGoPeer.Preparation preparation) throws IOException {
        return new LoneGoPeer(
                LoneGoPeer.programs().getFirst(), folder.resolve("peer" + peers++), database, preparation);
    }

    LoneGoPeer start(StateDatabase database) throws IOException {
        return start(database, (_, _) -> {});
    }

    static String codes(Block block) {
        List<String> names = new ArrayList<>();
        ClaimedVerdict.of(block).codes().forEach(code -> names.add(ClaimedVerdict.name(Byte.toUnsignedInt(code))));
        return String.join(" ", names);
    }

    /** Shortens a hash to a length that is enough to notice a change. */
    static String shortened(ByteString hash) {
        return Hex.of(hash.substring(0, Math.min(hash.size(), 8)));
    }
}
