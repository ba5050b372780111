package com.example;

import dev.grapevine.gossipservice.FileLedger;
import dev.grapevine.gossipservice.GossipService;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.nio.file.Files;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;

public final class FileReplica {
    /** The arguments are the peer's directory, its address, another peer's address, and the genesis block file. */
    public static void main(String[] arguments) throws Exception {
        Block genesis = Block.parseFrom(Files.readAllBytes(Path.of(arguments[3])));
        try (FileLedger ledger = FileLedger.open(Path.of("blocks"));
                GossipService service = GossipService.of(Path.of(arguments[0]), new MspId("Org1MSP"), arguments[1])
                        .bootstrap(arguments[2])
                        .start()
                        .join()) {
            ChannelId channel = service.join(genesis, ledger).join().value();
            service.follow(channel, 0, block -> System.out.println("block " + block.number())).join();
        }
    }
}
