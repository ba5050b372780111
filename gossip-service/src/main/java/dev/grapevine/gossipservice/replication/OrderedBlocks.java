package dev.grapevine.gossipservice.replication;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.VerifiedBlock;
import dev.grapevine.state.BlockPipeline;
import dev.grapevine.state.BlockSource;
import dev.grapevine.state.Ledger;
import dev.grapevine.state.StateTransfer;
import dev.grapevine.state.deliver.BlockSink;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Takes the blocks of the ordering service's stream into a channel's pipeline.
 *
 * @param control is created after this sink, because it runs the sink's client
 */
record OrderedBlocks(BlockPipeline blocks, StateTransfer state, Ledger ledger, Supplier<DeliverControl> control)
        implements BlockSink {
    @Override
    public long next() {
        return state.beginStream();
    }

    @Override
    public long height() {
        return ledger.height();
    }

    @Override
    public ByteString lastHash() {
        return ledger.lastHash();
    }

    @Override
    public boolean skips(long number) {
        return control.get().skips(number, height());
    }

    @Override
    public void verify(long number, ByteString block, Runnable whenHeld, Consumer<BlockVerdict> done) {
        blocks.verify(BlockSource.ORDERING_SERVICE, number, block, whenHeld, done);
    }

    @Override
    public void cannotReceive(long number, long size) {
        blocks.cannotReceive(number, size);
    }

    @Override
    public void ended() {
        state.endStream();
    }

    @Override
    public void add(VerifiedBlock block, Runnable whenRoom) {
        blocks.addDelivered(block, whenRoom);
        control.get().share(block);
    }
}
