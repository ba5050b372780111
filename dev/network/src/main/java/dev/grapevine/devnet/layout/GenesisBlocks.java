package dev.grapevine.devnet.layout;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.crypto.config.OrdererSection.BatchLimits;
import dev.grapevine.crypto.generate.GenesisBlock;
import dev.grapevine.crypto.network.NetworkDescription;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.StringJoiner;
import org.hyperledger.fabric.protos.common.Block;

/** Creates the genesis block of each channel once, and refuses later settings that contradict it. */
public record GenesisBlocks(Layout layout, Path directory, StateDatabase database) {
    /** Each transaction gets its own block at once. The sizes are those of {@code test-network}. */
    private static final BatchLimits BATCH = new BatchLimits(1, 99 << 20, 512 << 10, Duration.ofSeconds(2));

    private static final int FINGERPRINT_BYTES = 4;

    public Block of(ChannelId channel) throws IOException {
        DurableDirectories.create(directory);
        DurableFile block = new DurableFile(directory.resolve(channel + ".block"));
        DurableFile settings = new DurableFile(directory.resolve(channel + ".txt"));
        String wanted = settingsOf(channel);
        if (!Files.exists(block.path())) {
            settings.replace(wanted.getBytes(StandardCharsets.UTF_8));
            block.replace(create(channel).toByteArray());
        }
        String recorded = Files.readString(settings.path());
        if (!recorded.equals(wanted)) {
            throw new IOException("channel " + channel
                    + " was created with other settings; use those, or delete the ledgers with --reset" + "\n  then: "
                    + recorded + "\n  now:  " + wanted);
        }
        return Block.parseFrom(Files.readAllBytes(block.path()));
    }

    /** The text is stored and compared, so its form must not change. */
    private String settingsOf(ChannelId channel) throws IOException {
        StringJoiner text = new StringJoiner(", ").add(database.name()).add(settingsOf(layout.orderer()));
        for (Organisation member : layout.members(channel)) {
            text.add(settingsOf(member));
        }
        String host = layout.exposure().announcedHost();
        return host.equals(Exposure.LOCALHOST) ? text.toString() : text + ", announced as " + host;
    }

    private static String settingsOf(Organisation organisation) throws IOException {
        ByteString ca = Sha256.of(ByteString.copyFrom(Files.readAllBytes(organisation.ca())));
        String mspId = organisation.mspId().name();
        return organisation + " (port " + organisation.endpoint().port() + ", CA "
                + Hex.of(ca.substring(0, FINGERPRINT_BYTES))
                + (mspId.equals(organisation.name() + "MSP") ? "" : ", MSP ID " + mspId) + ")";
    }

    private Block create(ChannelId channel) throws IOException {
        // Only the first peers are anchor peers, so the number of peers can change later.
        NetworkDescription members = new NetworkDescription(
                layout.orderer()
                        .withEndpoints(
                                layout.exposure().announced(layout.orderer().endpoint())),
                layout.members(channel).stream()
                        .map(member -> member.withEndpoints(member.endpoint()))
                        .toList());
        return GenesisBlock.of(members.profile(channel).withBatch(BATCH));
    }
}
