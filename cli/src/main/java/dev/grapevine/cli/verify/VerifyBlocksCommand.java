package dev.grapevine.cli.verify;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.cli.console.WrongUsage;
import dev.grapevine.crypto.BlockVerdict;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.msp.Msp;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Rejection;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.hyperledger.fabric.protos.common.Block;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Verifies blocks under one configuration of their channel. */
@Command(
        name = "blocks",
        description = "Verify blocks as a peer does before it stores or forwards them.",
        mixinStandardHelpOptions = true)
final class VerifyBlocksCommand implements Callable<Integer> {
    @Mixin
    private Findings findings;

    @Option(
            names = {"--config-block", "--config"},
            required = true,
            paramLabel = "BLOCK",
            description = "The configuration block that was current when the blocks were created.")
    private Path config = Path.of("");

    @Option(
            names = {"-c", "--channel"},
            required = true,
            paramLabel = "NAME",
            description = "The expected channel.")
    private String channel = "";

    @Option(
            names = {"-b", "--block-number", "--number"},
            paramLabel = "N",
            description = "The expected block number; by default each block's own number.")
    private @Nullable String number;

    @Parameters(arity = "1..*", paramLabel = "FILE", description = "Serialised blocks.")
    private List<Path> files = new ArrayList<>();

    @Override
    public Integer call() {
        if (!ChannelId.isLegal(channel)) {
            throw new WrongUsage("'" + channel + "' is not a valid channel name");
        }
        Optional<Long> claimed = Optional.ofNullable(number).map(this::parse);
        ChannelId id = new ChannelId(channel);
        NetworkTrust trust = trust(id);
        for (Path file : files) {
            findings.ofFile(file, path -> check(trust, id, claimed, Input.read(path)));
        }
        return findings.exitCode();
    }

    private long parse(String text) {
        try {
            return Long.parseUnsignedLong(text);
        } catch (NumberFormatException e) {
            throw new WrongUsage("--block-number must be a block number, not '" + text + "'", e);
        }
    }

    private NetworkTrust trust(ChannelId id) {
        Block block = Input.parse(config, Block.parser(), "common.Block");
        SignatureProvider provider = SignatureProvider.bouncyCastle();
        ChannelConfig found = Input.accepted(
                ChannelConfig.ofBlock(block, provider).then(read -> ChannelConfig.of(id, read.message(), provider)),
                config + " holds no configuration to verify with");
        Iterator<Msp> msps = found.msps().all().iterator();
        if (!msps.hasNext()) {
            throw new CommandFailure(config + " names no organisation");
        }
        NetworkTrust trust = new NetworkTrust(msps.next());
        trust.apply(id, found, block.getHeader().getNumber());
        return trust;
    }

    private static Optional<Rejection> check(
            NetworkTrust trust, ChannelId channel, Optional<Long> claimed, ByteString bytes) {
        BlockVerdict verdict = trust.verifyBlock(channel, claimed.orElseGet(() -> ownNumber(bytes)), bytes);
        if (verdict instanceof BlockVerdict.Refused refused) {
            return Optional.of(refused.why());
        }
        if (verdict instanceof BlockVerdict.Premature premature) {
            return Optional.of(new Rejection(
                    "premature",
                    "not signed under this configuration; the block names the configuration in block "
                            + Long.toUnsignedString(premature.lastConfig())));
        }
        return Optional.empty();
    }

    private static long ownNumber(ByteString bytes) {
        try {
            return Block.parseFrom(bytes).getHeader().getNumber();
        } catch (InvalidProtocolBufferException e) {
            throw new CommandFailure("not a serialised common.Block", e);
        }
    }
}
