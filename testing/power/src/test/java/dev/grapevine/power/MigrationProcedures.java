package dev.grapevine.power;

import dev.grapevine.crypto.release.FabricReleases;
import dev.grapevine.ledger.pvtstore.ImportRecord;
import dev.grapevine.ledger.state.StateDatabase;
import dev.grapevine.migration.shadow.Shadow;
import dev.grapevine.migration.shadow.ShadowSettings;
import dev.grapevine.migration.shadow.ShadowSource;
import dev.grapevine.migration.takeover.GoPeerChains;
import dev.grapevine.node.Await;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Progress;
import dev.grapevine.proto.RecordedNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replaces a recorded Go peer, which has two channels and private data. */
final class MigrationProcedures {
    private final Path msp;
    private final Path shadow;

    MigrationProcedures(Path keys, Path disk) {
        RecordedNetwork.unpack("go-peer/crypto.zip", keys);
        this.msp = keys.resolve("crypto/peerOrganizations/org1.lab/peers/peer0.org1.lab/msp");
        this.shadow = disk.resolve("shadow");
    }

    Host.Setup withoutShadow() {
        return new Host.Setup(msp, Map.of());
    }

    Host.Setup withShadow() {
        return new Host.Setup(msp, Map.of("ledger.takeover.shadowDir", shadow));
    }

    private static void unpack(Host host) {
        RecordedNetwork.unpack("go-peer/v3.1.5.zip", host.data());
    }

    /** After a cut at the very end of an import, the peer has all private data and raises no condition, but repeats the import to record it. */
    private static void awaitImports(Host host) throws IOException {
        host.settle();
        for (ChannelId channel : host.peer().channels()) {
            ImportRecord imported =
                    host.ledger(channel).privateData().orElseThrow().importRecord();
            Await.until("the import of " + channel + " is recorded", imported::isComplete);
        }
    }

    Procedure takeover() {
        return Procedure.of("takeover", MigrationProcedures::unpack)
                .then("take over", Host::settle)
                .endingWith(MigrationProcedures::awaitImports);
    }

    /** The shadow has followed half of one channel, so the peer also takes over the rest of it, and the other channel. */
    Procedure adoption() {
        return Procedure.of("adoption", host -> {
                    unpack(host);
                    Path file = host.data().resolve("ledgersData/chains/chains/lab/blockfile_000000");
                    byte[] blocks = Files.readAllBytes(file);
                    Files.write(file, Arrays.copyOf(blocks, blocks.length / 2));
                    follow(host);
                    Files.write(file, blocks);
                })
                .then("adopt", Host::settle)
                .endingWith(MigrationProcedures::awaitImports);
    }

    private void follow(Host host) throws IOException {
        try (Shadow follower = Shadow.open(
                shadow,
                ShadowSource.ofDirectory(new GoPeerChains(host.data()), List.of(new ChannelId("lab"))),
                new ShadowSettings(
                        Optional.of(StateDatabase.LEVELDB),
                        Optional.of(Host.ORGANISATION),
                        List.of(),
                        0,
                        Optional.of(0L),
                        true,
                        FabricReleases.NONE))) {
            var unused = follower.run(Progress.NONE, report -> {});
        }
    }
}
