package dev.grapevine.ledger.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.ledger.rocks.Keys;
import dev.grapevine.ledger.rocks.RocksTables;
import dev.grapevine.ledger.rocks.Table;
import dev.grapevine.ledger.snapshot.LastBlock;
import dev.grapevine.proto.ChannelId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockData;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Header;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Payload;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Counts the blocks that a chain reads from its files. */
class ChainReadsTest {
    private final Random random = new Random(1);
    private final List<Block> blocks = new ArrayList<>();
    private BlockStore store;
    private Chain chain;

    @BeforeEach
    void open(@TempDir Path folder) {
        store = BlockStore.open(new ChannelId("lab"), folder.resolve("chain"));
        for (int bytes : List.of(100, 50_000, 200_000)) {
            append(bytes);
        }
        store.run(RocksTables::flush);
        store.rows().forget();
        chain = new Chain(store);
    }

    @AfterEach
    void close() {
        store.close();
    }

    /** Adds a block with two transactions, whose IDs are the block's number followed by "a" and "b". */
    private void append(int bytes) {
        int number = blocks.size();
        Block.Builder block = Block.newBuilder()
                .setData(BlockData.newBuilder()
                        .addData(transaction(number + "a", bytes))
                        .addData(transaction(number + "b", bytes)));
        block.setHeader(BlockHeader.newBuilder()
                .setNumber(number)
                .setPreviousHash(number == 0 ? ByteString.EMPTY : hash(number - 1))
                .setDataHash(BlockHash.ofData(block.build())));
        blocks.add(StoredBlock.of(block.build()));
        store.write(block.build());
    }

    private ByteString transaction(String id, int bytes) {
        byte[] data = new byte[bytes];
        random.nextBytes(data);
        ChannelHeader header = ChannelHeader.newBuilder()
                .setType(HeaderType.ENDORSER_TRANSACTION_VALUE)
                .setTxId(id)
                .build();
        Payload payload = Payload.newBuilder()
                .setHeader(Header.newBuilder().setChannelHeader(header.toByteString()))
                .setData(ByteString.copyFrom(data))
                .build();
        return Envelope.newBuilder().setPayload(payload.toByteString()).build().toByteString();
    }

    private ByteString hash(int number) {
        return BlockHash.ofHeader(blocks.get(number).getHeader());
    }

    @Test
    void theHeightAndTheHashesNeedNoBlock() {
        long reads =
                BlockReads.during(store, () -> assertThat(chain.info()).isEqualTo(new ChainInfo(3, hash(2), hash(1))));

        assertThat(reads).isZero();
    }

    @Test
    void theTransactionsOfABlockShareOneRead() {
        // This reference keeps the garbage collector from taking the block.
        byte[] row = store.rows().readForLookup(2).orElseThrow();
        assertThat(chain.block(1)).isPresent();

        long reads = BlockReads.during(store, () -> {
            assertThat(envelope("2a")).isEqualTo(blocks.get(2).getData().getData(0));
            assertThat(envelope("2b")).isEqualTo(blocks.get(2).getData().getData(1));
        });

        assertThat(reads).isZero();
        assertThat(envelope("1b")).isEqualTo(blocks.get(1).getData().getData(1));
        assertThat(row).isEqualTo(blocks.get(2).toByteArray());
    }

    /** The blocks from 3 on are small, except for a medium one and a large one in the second run. */
    @Test
    void blocksThatAreReadInOrderAreThoseThatAreReadOneByOne() {
        IntStream.range(3, 100).forEach(number -> append(number == 40 ? 30_000 : number == 50 ? 3_000_000 : 500));
        store.run(RocksTables::flush);
        chain = new Chain(store);

        for (int number = 0; number < 100; number++) {
            assertThat(chain.block(number)).contains(blocks.get(number).toByteString());
        }
        assertThat(chain.block(100)).isEmpty();
    }

    @Test
    void aRunEndsAtItsBoundAtAGapAndAfterARowThatIsNotSmall() {
        IntStream.range(3, 60).forEach(number -> append(500));
        store.run(open -> open.db().delete(open.of(Table.BLOCKS), Keys.number(50)));

        assertThat(store.use(open -> BlockRun.read(open, 0, 60)).rows()).hasSize(2);
        assertThat(store.use(open -> BlockRun.read(open, 3, 60)).rows()).hasSize(BlockRun.MAX_BLOCKS);
        assertThat(store.use(open -> BlockRun.read(open, 3, 10)).rows()).hasSize(7);
        assertThat(store.use(open -> BlockRun.read(open, 45, 60)).rows()).hasSize(5);
        assertThat(store.use(open -> BlockRun.read(open, 50, 60)).rows()).isEmpty();
    }

    @Test
    void aRemovedBlockIsNotServedFromARun() {
        IntStream.range(3, 10).forEach(number -> append(500));
        assertThat(store.rows().readInOrder(3, 10)).isPresent();
        assertThat(store.rows().readInOrder(4, 10)).isPresent();

        store.truncate(5);

        assertThat(store.rows().readInOrder(5, 10)).isEmpty();
    }

    @Test
    void aTransactionOfARemovedBlockIsNotServedFromMemory() {
        byte[] pruned = store.rows().readForLookup(0).orElseThrow();
        store.prune(LastBlock.of(blocks.get(0).getHeader()), Optional.empty(), (open, batch) -> {});
        assertThat(chain.transaction("0a")).isEmpty();

        byte[] truncated = store.rows().readForLookup(2).orElseThrow();
        store.truncate(2);
        assertThat(store.rows().readForLookup(2)).isEmpty();

        // These come last, so that the copies are still in memory during the reads above.
        assertThat(pruned).isEqualTo(blocks.get(0).toByteArray());
        assertThat(truncated).isEqualTo(blocks.get(2).toByteArray());
    }

    @Test
    void aSlicedBlockSharesItsMemoryAndAParsedOneDoesNot() throws Exception {
        byte[] row = blocks.get(1).toByteArray();
        ByteString served = new ValidationResult(ByteString.copyFrom(new byte[2]), hash(0))
                .in(UnsafeByteOperations.unsafeWrap(row));
        Block parsed = StoredBlock.parse(served);
        Block sliced = StoredBlock.slice(served);
        assertThat(sliced.toByteString()).isEqualTo(served);

        Arrays.fill(row, (byte) 0);

        assertThat(sliced.getData().getData(1).toByteArray()).containsOnly(0);
        assertThat(parsed.getData()).isEqualTo(blocks.get(1).getData());
    }

    private ByteString envelope(String id) {
        return chain.transaction(id).orElseThrow().envelope();
    }

    @Test
    void aBlockOfAnySizeIsReadOnce() {
        for (Block block : blocks) {
            long number = block.getHeader().getNumber();

            long reads = BlockReads.during(
                    store, () -> assertThat(chain.block(number)).contains(block.toByteString()));

            assertThat(reads).as("reads of block %d", number).isOne();
        }
    }
}
