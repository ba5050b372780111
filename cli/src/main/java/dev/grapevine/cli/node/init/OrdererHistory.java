package dev.grapevine.cli.node.init;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.client.BlockClient;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.LastConfigIndex;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.state.OrdererEndpoint;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.common.Block;

/**
 * The orderers of a channel's earlier configurations. A new peer dials those of the configuration that it has reached.
 *
 * @param stages the orderers of each such configuration
 * @param gap why some configurations could not be read, if so
 */
record OrdererHistory(Set<List<OrdererEndpoint>> stages, Optional<String> gap) {
    /** Reads the genesis block, and then follows the configuration blocks backwards from the newest one. */
    static OrdererHistory read(BlockClient blocks, String channel, Block genesis, Block newest) {
        Set<List<OrdererEndpoint>> stages = new LinkedHashSet<>();
        try {
            stages.add(orderers(genesis));
            long number = newest.getHeader().getNumber();
            while (number > 1) {
                number = Math.min(number - 1, LastConfigIndex.of(blocks.block(channel, number - 1)));
                stages.add(orderers(blocks.block(channel, number)));
            }
            return new OrdererHistory(stages, Optional.empty());
        } catch (CommandFailure | InvalidProtocolBufferException e) {
            return new OrdererHistory(stages, Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private static List<OrdererEndpoint> orderers(Block block) {
        return OrdererEndpoint.of(Input.accepted(
                ChannelConfig.ofBlock(block, SignatureProvider.bouncyCastle()),
                "block " + block.getHeader().getNumber() + " cannot be used"));
    }
}
