package dev.grapevine.replication.agreement;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.time.Workers;
import dev.grapevine.ledger.ClaimedVerdict;
import dev.grapevine.ledger.rocks.LedgerFile;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.storage.StoredDisagreements;
import dev.grapevine.replication.agreement.Disagreements.Stored;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a channel's disagreements over a restart. Without it, a forked peer would be ready until the other peers respond, and for ever
 * where only the codes of new blocks are compared.
 */
public final class DisagreementFile {
    private static final Logger LOG = LoggerFactory.getLogger(DisagreementFile.class);

    private final @Nullable DurableFile file;
    private Stored written;
    private boolean writing;
    private boolean failing;

    private DisagreementFile(@Nullable DurableFile file, Stored written) {
        this.file = file;
        this.written = written;
    }

    /** Stores nothing, for a ledger that has no directory. */
    public static DisagreementFile none() {
        return new DisagreementFile(null, Stored.NONE);
    }

    /** Reads the file in a channel's directory, and ignores it if it is damaged. Blocks, so it is not for the event loop. */
    public static DisagreementFile in(Path directory) {
        DurableFile file = new DurableFile(LedgerFile.DISAGREEMENTS.in(directory));
        try {
            StoredDisagreements stored =
                    StoredDisagreements.parseFrom(file.read().orElse(new byte[0]));
            return new DisagreementFile(
                    file,
                    new Stored(
                            stored.getEntriesList().stream()
                                    .map(DisagreementFile::decode)
                                    .toList(),
                            stored.getAlliesList().stream().map(MspId::new).collect(Collectors.toSet())));
        } catch (InvalidProtocolBufferException | IllegalArgumentException e) {
            LOG.warn("Cannot read the stored disagreements: file={} reason={}", file, Printable.reason(e));
            return new DisagreementFile(file, Stored.NONE);
        } catch (IOException e) {
            // The file may record a fork.
            throw new UncheckedIOException("cannot read " + file + ": " + Printable.reason(e), e);
        }
    }

    /** Describes the fork that the stored entries show, for a ledger that is not open. */
    public Optional<String> fork(MspId ownOrganisation) {
        return new Disagreements(ownOrganisation, written).anyFork();
    }

    Stored stored() {
        return written;
    }

    /** Writes the entries if they have changed and no write is in flight. The caller repeats this regularly, which also retries a failed write. */
    void save(Stored next, Workers workers) {
        DurableFile target = file;
        if (target == null || writing || next.equals(written)) {
            return;
        }
        writing = true;
        workers.submit(() -> write(target, next), (done, failure) -> {
            writing = false;
            if (failure == null) {
                written = next;
            } else if (!failing) {
                LOG.warn("Cannot store the disagreements: file={} reason={}", target, Printable.reason(failure));
            }
            failing = failure != null;
        });
    }

    private static boolean write(DurableFile file, Stored stored) throws IOException {
        if (stored.entries().isEmpty()) {
            return Files.deleteIfExists(file.path());
        }
        file.replace(StoredDisagreements.newBuilder()
                .addAllEntries(
                        stored.entries().stream().map(DisagreementFile::encode).toList())
                .addAllAllies(stored.allies().stream().map(MspId::name).sorted().toList())
                .build()
                .toByteArray());
        return true;
    }

    private static StoredDisagreements.Entry encode(Disagreement entry) {
        return StoredDisagreements.Entry.newBuilder()
                .setPkiId(entry.witness().id().bytes())
                .setMspId(entry.witness().organisation().name())
                .setEndpoint(entry.witness().endpoint())
                .setBlock(entry.block())
                .setOwn(encode(entry.own()))
                .setTheirs(encode(entry.theirs()))
                .setFirst(entry.first())
                .build();
    }

    private static StoredDisagreements.Result encode(BlockResult result) {
        return StoredDisagreements.Result.newBuilder()
                .setHeaderHash(result.headerHash())
                .setCodes(result.verdict().codes())
                .setCommitHash(result.verdict().commitHash())
                .build();
    }

    private static Disagreement decode(StoredDisagreements.Entry entry) {
        return new Disagreement(
                new Witness(new PkiId(entry.getPkiId()), new MspId(entry.getMspId()), entry.getEndpoint()),
                decode(entry.getBlock(), entry.getOwn()),
                decode(entry.getBlock(), entry.getTheirs()),
                entry.getFirst());
    }

    private static BlockResult decode(long block, StoredDisagreements.Result result) {
        return new BlockResult(
                block, result.getHeaderHash(), new ClaimedVerdict(result.getCodes(), result.getCommitHash()));
    }
}
