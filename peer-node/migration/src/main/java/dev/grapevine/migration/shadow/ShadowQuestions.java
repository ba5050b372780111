package dev.grapevine.migration.shadow;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.FileLookup;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.ledger.blockstore.BlockStore;
import dev.grapevine.ledger.blockstore.Chain;
import dev.grapevine.ledger.chain.MemoryShortException;
import dev.grapevine.ledger.chain.ReadRefusedException;
import dev.grapevine.ledger.commit.LedgerDirectory;
import dev.grapevine.ledger.explain.ContendedKeys;
import dev.grapevine.ledger.explain.Explanations;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.shadow.Answer;
import dev.grapevine.proto.shadow.Question;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.UserPrincipal;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;

/**
 * Explains the transactions in a shadow's ledgers. Only one process can open a ledger, and a shadow opens no port, so a running shadow gets
 * its questions as files. Whoever may write its directory may ask.
 */
public final class ShadowQuestions {
    private static final String QUESTION = ".question";
    private static final String ANSWER = ".answer";
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL = Duration.ofMillis(50);

    private ShadowQuestions() {}

    /** Asks the shadow that runs in a directory, or reads its ledgers if none runs, and returns the payload of the answer. */
    public static ByteString ask(Path path, Question question) throws IOException {
        ShadowDirectory directory = new ShadowDirectory(path);
        directory.requireState();
        PrivateFiles.createFolder(directory.questions());
        String name = UUID.randomUUID().toString();
        Path asked = directory.questions().resolve(name + QUESTION);
        Path answered = directory.questions().resolve(name + ANSWER);
        try {
            Answer answer = await(directory, question, write(asked, question), answered);
            if (answer.hasError()) {
                throw new IOException(answer.getError());
            }
            return answer.getPayload();
        } finally {
            Files.deleteIfExists(asked);
            Files.deleteIfExists(answered);
        }
    }

    /**
     * An administrator may ask a shadow that runs as another user, so the file is readable for all who can enter its directory.
     *
     * @return the owner of the files that this process creates
     */
    private static UserPrincipal write(Path file, MessageLite content) throws IOException {
        Path fresh = Files.write(file.resolveSibling(file.getFileName() + ".new"), content.toByteArray());
        fresh.toFile().setReadable(true, false);
        UserPrincipal owner = Files.getOwner(fresh);
        Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
        return owner;
    }

    private static Answer await(ShadowDirectory directory, Question question, UserPrincipal caller, Path answered)
            throws IOException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (!FileLookup.exists(answered)) {
            directory.requireNotAdopted();
            Optional<FolderLock> free = FolderLock.tryTake(directory.path(), FolderFormat.CURRENT);
            if (free.isPresent()) {
                try (FolderLock lock = free.get()) {
                    directory.requireOwner(caller);
                    lock.claim();
                    return answerFromLedger(directory, question);
                }
            }
            if (System.nanoTime() - deadline >= 0) {
                throw new IOException("the shadow has not answered within " + TIMEOUT.toSeconds() + " s");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
        return Answer.parseFrom(Files.readAllBytes(answered));
    }

    private static Answer answerFromLedger(ShadowDirectory directory, Question question) throws IOException {
        try (LedgerDirectory ledgers = directory.openLedgers()) {
            Optional<ChannelId> channel = channel(question).filter(ledgers::contains);
            if (channel.isEmpty()) {
                return answer(question, Optional.empty());
            }
            try (BlockStore store = ledgers.openStore(channel.get())) {
                return answer(question, Optional.of(new Chain(store)));
            }
        }
    }

    /** Answers the questions that wait in a running shadow's directory. */
    static void answerAll(ShadowDirectory directory, Function<ChannelId, Optional<Chain>> chains) throws IOException {
        PrivateFiles.createFolder(directory.questions());
        try (DirectoryStream<Path> waiting = Files.newDirectoryStream(directory.questions(), "*" + QUESTION)) {
            for (Path file : waiting) {
                try {
                    Question question = Question.parseFrom(Files.readAllBytes(file));
                    write(
                            file.resolveSibling(
                                    String.valueOf(file.getFileName()).replace(QUESTION, ANSWER)),
                            answer(question, channel(question).flatMap(chains)));
                } catch (NoSuchFileException
                        | AccessDeniedException
                        | InvalidProtocolBufferException withdrawnOrUnreadable) {
                    // The command that asked has its own timeout.
                }
                Files.deleteIfExists(file);
            }
        }
    }

    private static Optional<ChannelId> channel(Question question) {
        return Optional.of(question.getChannel()).filter(ChannelId::isLegal).map(ChannelId::new);
    }

    private static Answer answer(Question question, Optional<Chain> chain) {
        if (chain.isEmpty()) {
            return Answer.newBuilder()
                    .setError("the shadow has no channel " + question.getChannel())
                    .build();
        }
        try {
            return Answer.newBuilder()
                    .setPayload(payload(question, chain.get()).toByteString())
                    .build();
        } catch (IllegalArgumentException | ReadRefusedException | MemoryShortException e) {
            return Answer.newBuilder().setError(Printable.reason(e)).build();
        }
    }

    private static MessageLite payload(Question question, Chain chain) {
        if (question.hasConflicts()) {
            return ContendedKeys.of(
                            chain,
                            question.getConflicts().getFromBlock(),
                            question.getConflicts().getLimit())
                    .toMessage();
        }
        String name = question.getExplain();
        Explanations explanations = new Explanations(chain);
        return Explanations.position(name)
                .map(explanations::at)
                .orElseGet(() -> explanations.of(name))
                .orElseThrow(() -> Explanations.unknown(name))
                .toMessage();
    }
}
