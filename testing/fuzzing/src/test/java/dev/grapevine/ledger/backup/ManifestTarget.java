package dev.grapevine.ledger.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.fuzzing.Target;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.util.stream.Stream;

/** A backup's manifest. The input is its text without the checksum. */
public final class ManifestTarget {
    private static final String SEED = """
    grapevine-backup 1
    source 1b4e28ba-2fa1-41d2-883f-0016d3cca427
    time 2026-01-02T03:04:05.678Z
    only lab
    channel lab 31
    directory lifecycle/chaincodes
    file HASH 4096 2026-01-02T03:04:05Z ledgers/lab/chain/000012.sst
    file HASH 3 2026-01-02T03:04:05Z format""".replace("HASH", Hex.of(Sha256.of(ByteString.EMPTY)));

    private ManifestTarget() {}

    public static Target target() {
        return Target.refusing(
                Stream.of(SEED, SEED.replace("4096", String.valueOf(Long.MAX_VALUE)), SEED.replace("lab 31", "lab -1"))
                        .map(ByteString::copyFromUtf8)
                        .toList(),
                input -> {
                    ByteString body = ByteString.copyFromUtf8(input.toStringUtf8() + "\n");
                    check(Manifest.parse(
                            1, body.concat(ByteString.copyFromUtf8("checksum " + Hex.of(Sha256.of(body)) + "\n"))));
                });
    }

    private static void check(Manifest manifest) throws IOException {
        assertThat(manifest.size()).isNotNegative();
        assertThat(manifest.heights().values()).allMatch(height -> height >= 0);
        assertThat(Stream.concat(
                        manifest.directories().stream(),
                        manifest.parts().stream().map(Manifest.Part::path)))
                .noneMatch(path -> path.startsWith("/") || ("/" + path + "/").contains("/../"));
        assertThat(Manifest.parse(1, manifest.serialize())).isEqualTo(manifest);
    }
}
