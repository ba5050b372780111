package dev.grapevine.node;

import dev.grapevine.base.Printable;
import dev.grapevine.base.files.PrivateFiles;
import dev.grapevine.node.storage.FolderFormat;
import dev.grapevine.node.storage.FolderLock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's start and end: its folder is taken first, what it stands on is built in order, and taken down in the opposite one. Safe from
 * any thread.
 */
final class Lifecycle {
    /**
     * How long a node waits for its predecessor to end. Twice the time that Kubernetes gives it: then the next one takes over
     * as soon as it can, where ending with an error would have it wait for the delay between two restarts.
     */
    private static final Duration PREDECESSOR = Duration.ofSeconds(60);

    private static final Logger log = LoggerFactory.getLogger(Lifecycle.class);

    private final Path folder;
    private final NodeResources resources;
    private final AtomicBoolean started = new AtomicBoolean();
    /** The steps that take down what was built, the last first. */
    private final Deque<Runnable> undo = new ArrayDeque<>();

    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    /** How many of them stay when the node is built anew. */
    private int foundation;

    private @Nullable Throwable fault;
    private volatile boolean stopped;

    /** Builds a node; every step that must be undone is told to {@link #atEnd}. */
    interface Construction {
        void build() throws IOException;
    }

    Lifecycle(Path folder, NodeResources resources) {
        this.folder = folder;
        this.resources = resources;
    }

    CompletableFuture<Void> start(NodeRuntime.Preparation preparation, Construction construction) {
        if (started.getAndSet(true)) {
            return CompletableFuture.failedFuture(new IllegalStateException("this peer was started already"));
        }
        return CompletableFuture.runAsync(() -> build(takeFolder(preparation), construction), resources.control());
    }

    private FolderLock takeFolder(NodeRuntime.Preparation preparation) {
        try {
            preparation.run(step -> requireNotStopped());
            PrivateFiles.createFolder(folder);
            return FolderLock.take(folder, FolderFormat.CURRENT, PREDECESSOR, () -> stopped);
        } catch (IOException e) {
            takeDown();
            throw new UncheckedIOException(Printable.reason(e), e);
        } catch (RuntimeException e) {
            takeDown();
            throw e;
        }
    }

    private synchronized void build(FolderLock lock, Construction construction) {
        atEnd(lock::close);
        CompletableFuture<Void> noMemory = resources.outOfMemory().thenAcceptAsync(this::giveUp, resources.control());
        atEnd(() -> noMemory.cancel(false));
        foundation = undo.size();
        construct(construction);
    }

    /** Takes down what was built, and builds it anew in the same folder. */
    CompletableFuture<Void> restart(Construction construction) {
        return CompletableFuture.runAsync(() -> rebuild(construction), resources.control());
    }

    private synchronized void rebuild(Construction construction) {
        if (stopped || foundation == 0) {
            throw LoopCalls.stopped();
        }
        undoDownTo(foundation);
        construct(construction);
    }

    private void construct(Construction construction) {
        try {
            requireNotStopped();
            construction.build();
        } catch (IOException e) {
            takeDown();
            throw new UncheckedIOException(Printable.reason(e), e);
        } catch (RuntimeException | Error e) {
            takeDown();
            throw e;
        }
    }

    void requireNotStopped() {
        if (stopped) {
            throw new IllegalStateException("this peer was stopped before it could start");
        }
    }

    /** Has something done when the node ends, before everything that was named earlier. */
    synchronized void atEnd(Runnable step) {
        undo.push(step);
    }

    /** A node that goes on without memory fails here and there, and others would wait for it. */
    private synchronized void giveUp(OutOfMemoryError failure) {
        log.error("Out of memory: this peer is stopping. Give the process more memory", failure);
        fault = failure;
        takeDown();
    }

    CompletableFuture<Void> stop() {
        // A start that is in progress holds the monitor, and is to learn of this before it ends.
        stopped = true;
        return CompletableFuture.runAsync(this::takeDown, ended.isDone() ? Runnable::run : resources.control());
    }

    private synchronized void takeDown() {
        stopped = true;
        undoDownTo(0);
        if (fault == null) {
            ended.complete(null);
        } else {
            ended.completeExceptionally(fault);
        }
    }

    private void undoDownTo(int remaining) {
        while (undo.size() > remaining) {
            try {
                undo.pop().run();
            } catch (RuntimeException e) {
                log.warn("A component failed to stop; stopping the others", e);
            }
        }
    }

    boolean isStopped() {
        return stopped;
    }

    /** Done when the node has stopped; fails if it had to. */
    CompletableFuture<Void> ended() {
        return ended.copy();
    }
}
