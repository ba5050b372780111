package dev.grapevine.cli.verify;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.crypto.BlockVerifier;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.Rejection;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;

/** A configuration block that the user trusts, and from which the verification of other blocks starts. */
public record TrustedBlock(BlockHeader header, ChannelConfig config) {
    /** Reads a file. It fails if the file holds no configuration, or another one than its header names. */
    public static TrustedBlock read(Path file) {
        Block block = Input.parse(file, Block.parser(), "common.Block");
        ChannelConfig config = Input.accepted(
                ChannelConfig.ofBlock(block, SignatureProvider.fastest()),
                file + " holds no configuration to verify with");
        BlockVerifier.checkData(block).ifPresent(why -> {
            throw new CommandFailure(file + " is damaged: " + why.detail());
        });
        return new TrustedBlock(block.getHeader(), config);
    }

    public long number() {
        return header.getNumber();
    }

    /** Returns the verifier of the blocks up to and including the next configuration block. */
    public BlockVerifier verifier() {
        return new BlockVerifier(config, number());
    }

    /** Explains why a configuration block that the orderers have signed cannot be put in force. */
    public static String cannotFollow(BlockVerifier current, long number, Rejection why) {
        return "the configuration in block " + number + " cannot follow the one in block " + current.configBlock()
                + ": " + why.detail();
    }
}
