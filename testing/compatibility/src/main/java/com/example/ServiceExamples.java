package com.example;

import com.google.protobuf.ByteString;
import dev.grapevine.gossipservice.BlockLedger;
import dev.grapevine.gossipservice.BlockLedgerContract;
import dev.grapevine.gossipservice.FileLedger;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.gossipservice.UnvalidatedBlock;
import dev.grapevine.gossipservice.ValidatedTransaction;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.common.Block;

/** The Java blocks of README.md and gossip-service.md. */
abstract class ServiceExamples {
    interface OwnLedger extends BlockLedger {
        @Override
        long height() throws Exception;                               // the number of stored blocks
        @Override
        void append(List<UnvalidatedBlock> blocks) throws Exception;  // returns when they are durable
        @Override
        ByteString read(long number) throws Exception;
    }

    void readme(Path identity, Block genesisBlock) throws Exception {
        try (FileLedger ledger = FileLedger.open(Path.of("blocks"));
                GossipService service = GossipService.of(identity, new MspId("Org1MSP"), "peer3.org1.example.com:7051")
                        .bootstrap("peer0.org1.example.com:7051").start().join()) {
            ChannelId channel = service.join(genesisBlock, ledger).join().value();
            service.follow(channel, 0, block -> System.out.println(block.number())).join();
        }
    }

    void mirror(GossipService service, ChannelId channel, long first) {
        service.followValidated(channel, first, block -> {
            for (ValidatedTransaction transaction : block.transactions()) {
                System.out.println(transaction.id() + " " + transaction.code() + " " + transaction.writes());
            }
        });
    }

    void checkLedger(String url) throws Exception {
        BlockLedgerContract.checkDurable(() -> new SqlLedger(url));
    }
}
