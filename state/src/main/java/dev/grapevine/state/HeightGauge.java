package dev.grapevine.state;

import dev.grapevine.state.lag.Heights;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** Measures a channel's {@link Heights}. On the loop only. */
final class HeightGauge {
    private final BlockPipeline blocks;
    private final ChannelPeers peers;
    private LongSupplier headers = () -> 0;

    HeightGauge(BlockPipeline blocks, ChannelPeers peers) {
        this.blocks = blocks;
        this.peers = peers;
    }

    void alsoProvenBy(LongSupplier end) {
        headers = end;
    }

    Heights read() {
        long received = blocks.buffer.next();
        while (blocks.buffer.holds(received)) {
            received++;
        }
        List<ChannelPeers.Candidate> others = peers.peers();
        return new Heights(
                received,
                blocks.ledger.height(),
                Heights.greater(blocks.buffer.end(), headers.getAsLong()),
                credible(others.stream().filter(ChannelPeers.Candidate::ownOrganisation)),
                credible(others.stream()));
    }

    long ofZone() {
        return credible(peers.peers().stream().filter(peers::isInZone));
    }

    private static long credible(Stream<ChannelPeers.Candidate> some) {
        return Heights.credible(some.map(ChannelPeers.Candidate::height).toList());
    }
}
