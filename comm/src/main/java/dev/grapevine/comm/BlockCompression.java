package dev.grapevine.comm;

import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.settings.SettingValues;
import dev.grapevine.base.time.Workers;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.proto.SignedGossipMessage;
import dev.grapevine.proto.compression.CompressedFrame;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compresses and expands the blocks of one node on its workers. On the loop only.
 *
 * <p>A task takes a fraction of the time that verifying its block takes, so it goes before other work. The tasks run one at a time, which keeps
 * the blocks in order and leaves the other workers to the rest of the node.
 *
 * <p>The ledger stores blocks in LZ4's format. Gossip uses the same format, because gRPC's own compression would compress a block again for each
 * receiver, on the network threads, and could not leave out private data. The ledger cannot store the bytes that arrived, because it replaces the
 * block's metadata.
 *
 * <p>A block that arrives uncompressed is forwarded uncompressed. Each state response is compressed by its sender.
 *
 * <p>A message is compressed only if that pays. The result must save at least an eighth, and must not be smaller than 1/32 of the original. While
 * 8 MiB of messages wait to be compressed, further messages go uncompressed.
 */
final class BlockCompression {
    private static final Logger LOG = LoggerFactory.getLogger(BlockCompression.class);

    /** While this much waits to be compressed, further messages go uncompressed. The budgets of the links bound what waits to be expanded. */
    private static final int MAX_WAITING_BYTES = 8 << 20;

    private record Task(
            Callable<SignedGossipMessage> work, BiConsumer<@Nullable SignedGossipMessage, @Nullable Throwable> done) {}

    private final Workers workers;
    private final boolean receives;
    private final boolean sends;

    /** The first task is running. */
    private final Deque<Task> tasks = new ArrayDeque<>();

    private int waitingBytes;

    BlockCompression(SettingValues config, Workers workers) {
        this.workers = workers;
        this.receives = config.get(ExtensionKeys.EXTENSIONS);
        this.sends = config.get(ExtensionKeys.EXTENSIONS) && config.get(ExtensionKeys.COMPRESS_BLOCKS);
    }

    /** The handshake decides, because the membership may still describe the peer that ran at that address before. */
    boolean sendsTo(ConnectionInfo peer) {
        return sends && peer.revision() > 0;
    }

    boolean receivesFrom(ConnectionInfo peer) {
        return receives && peer.revision() > 0;
    }

    /** See {@link Comm#compress}. */
    void compress(SignedGossipMessage message, Consumer<SignedGossipMessage> done) {
        if (!sends || waitingBytes >= MAX_WAITING_BYTES || !CompressedFrame.isEligible(message)) {
            done.accept(message);
            return;
        }
        waitingBytes += message.size();
        add(new Task(() -> CompressedFrame.compress(message), (compressed, fault) -> {
            waitingBytes -= message.size();
            if (fault != null) {
                LOG.error("A compression failed unexpectedly, so the message is sent uncompressed", fault);
            }
            done.accept(compressed == null ? message : compressed);
        }));
    }

    /** Calls {@code done} with the message, or with the reason why there is none. */
    void expand(CompressedFrame frame, BiConsumer<@Nullable SignedGossipMessage, @Nullable Throwable> done) {
        add(new Task(frame::expand, (message, fault) -> {
            if (fault != null && !(fault instanceof MalformedMessageException)) {
                LOG.error("An expansion failed unexpectedly, so its blocks are fetched again", fault);
            }
            done.accept(message, fault);
        }));
    }

    private void add(Task task) {
        tasks.add(task);
        if (tasks.size() == 1) {
            run(task);
        }
    }

    private void run(Task task) {
        workers.submit(true, task.work(), (message, fault) -> {
            tasks.remove();
            if (!tasks.isEmpty()) {
                run(tasks.element());
            }
            task.done().accept(message, fault);
        });
    }
}
