package dev.grapevine.simulation.availability;

import com.google.protobuf.ByteString;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.gossipservice.replication.PeerPorts;
import dev.grapevine.simulation.SimulatedPeer;
import dev.grapevine.state.Ledger;
import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A simulated peer's disk, which refuses every block while it is full. */
final class FillingDisk implements SimulatedPeer.Surroundings {
    private boolean full;

    void setFull(boolean now) {
        full = now;
    }

    @Override
    public PeerPorts ports(PeerPorts usual, VirtualTime.Node loop) {
        return usual;
    }

    @Override
    public Ledger ledger(Ledger usual) {
        return new Ledger() {
            @Override
            public long height() {
                return usual.height();
            }

            @Override
            public ByteString lastHash() {
                return usual.lastHash();
            }

            @Override
            public void append(VerifiedBlock block, Consumer<@Nullable Throwable> done) {
                if (full) {
                    done.accept(new IOException("No space left on device"));
                } else {
                    usual.append(block, done);
                }
            }

            @Override
            public void read(
                    long first,
                    long last,
                    long maxBytes,
                    BiConsumer<@Nullable List<ByteString>, @Nullable Throwable> done) {
                usual.read(first, last, maxBytes, done);
            }
        };
    }
}
