package dev.grapevine.ledger;

import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.crypto.release.FabricRules;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.ledger.snapshot.SnapshotWriter;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.ledger.store.StateStore;
import dev.grapevine.ledger.store.StoreView;
import dev.grapevine.ledger.store.ValidatedBlock;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.jspecify.annotations.Nullable;

/**
 * Validates a chain outside of a node, from its genesis block on. Who has signed the blocks is not looked at. One thread at a time.
 */
public final class Replay {
    private final StateStore store;
    private final StateDatabase database;
    private final FabricReleases releases;
    private final SignatureProvider provider;
    private final Executor workers;
    private @Nullable BlockValidator validator;
    private @Nullable ValidationRun run;
    private BlockHeader last = BlockHeader.getDefaultInstance();

    /**
     * @param store an empty one
     * @param database of the peers whose verdicts are wanted
     * @param releases of those peers; if the channel has none, the replay stops before a disputed block
     * @param provider what signatures are checked with
     * @param workers where they are checked
     */
    public Replay(
            StateStore store,
            StateDatabase database,
            FabricReleases releases,
            SignatureProvider provider,
            Executor workers) {
        this.store = store;
        this.releases = releases;
        this.database = database;
        this.provider = provider;
        this.workers = workers;
    }

    /**
     * Validates blocks, the genesis block first.
     *
     * @param each told what came of each block, in their order
     * @throws IllegalArgumentException if a block is not the next one
     * @throws dev.grapevine.ledger.form.UndecidableException if the chain cannot be validated any further
     */
    public void run(Iterator<Block> blocks, Consumer<ValidatedBlock> each) {
        while (blocks.hasNext()) {
            Block next = blocks.next();
            if (validator == null || run == null) {
                ChannelConfig config = genesis(next);
                Optional<FabricRules> named = releases.named(config.channel());
                validator = new BlockValidator(store, database, new ChannelRules(config), any -> named);
                run = new ValidationRun(validator, workers);
            }
            run.add(next);
            while (!run.hasRoom() || (!blocks.hasNext() && run.size() > 0)) {
                ValidatedBlock decided = run.decide();
                last = decided.block().getHeader();
                each.accept(decided);
            }
        }
    }

    private ChannelConfig genesis(Block first) {
        return ChannelConfig.ofBlock(first, provider)
                .accepted()
                .orElseThrow(
                        () -> new IllegalArgumentException("the first block is not the genesis block of a channel"));
    }

    /**
     * The configuration that follows from the last block.
     *
     * @throws IllegalStateException if there has been no block
     */
    public ChannelConfig config() {
        if (validator == null) {
            throw new IllegalStateException("there is no configuration without blocks");
        }
        return validator.rules().config();
    }

    /**
     * Writes Fabric's snapshot of the ledger after the last block.
     *
     * @param folder where to; it must not hold a snapshot yet
     * @return the hash that stands for the whole snapshot, in hexadecimal
     * @throws IllegalStateException if there has been no block
     */
    public String snapshot(Path folder) throws IOException {
        if (validator == null) {
            throw new IllegalStateException("there is no snapshot of a chain without blocks");
        }
        try (StoreView view = store.view()) {
            return SnapshotWriter.write(
                    folder,
                    validator.rules().config().channel(),
                    LastBlock.of(last),
                    view,
                    database,
                    validator.rules().config().rules());
        }
    }
}
