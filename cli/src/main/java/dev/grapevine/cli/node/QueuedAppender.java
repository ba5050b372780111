package dev.grapevine.cli.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Writes the log on a thread of its own, so that a stalled reader holds up no other thread. Logback's {@code AsyncAppender} would bound the
 * number of events and not their size, and would not say how many it has dropped.
 *
 * <p>Queued lines are lost if the JVM crashes or its heap runs out. The error of a failed start still waits for the reader.
 */
final class QueuedAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
    private final Layout<ILoggingEvent> layout;
    private final PrintStream out;
    private final long capacity;
    private final Runnable onDrop;
    private final BlockingQueue<Runnable> writes = new LinkedBlockingQueue<>();

    // This object's monitor guards both.
    private long queuedBytes;
    private long unreportedDrops;

    /** @param capacity the bytes that may wait. Errors may take as many again, so that a flood of other lines cannot hide a crash */
    QueuedAppender(Layout<ILoggingEvent> layout, PrintStream out, long capacity, Runnable onDrop) {
        this.layout = layout;
        this.out = out;
        this.capacity = capacity;
        this.onDrop = onDrop;
    }

    @Override
    public void start() {
        Thread writer = new Thread(this::writeForever, "grapevine-log");
        writer.setDaemon(true);
        writer.start();
        super.start();
    }

    private void writeForever() {
        while (true) {
            try {
                Uninterruptibles.takeUninterruptibly(writes).run();
            } catch (OutOfMemoryError e) {
                // The lines that report it are still to come.
                onDrop.run();
            }
        }
    }

    @Override
    protected void append(ILoggingEvent event) {
        byte[] line = bytes(event);
        if (!offer(line, event.getLevel().isGreaterOrEqual(Level.ERROR) ? 2 * capacity : capacity)) {
            onDrop.run();
        }
    }

    /** Queues a plain line, whatever the log's level is. */
    void print(String text) {
        if (!offer((text + System.lineSeparator()).getBytes(StandardCharsets.UTF_8), 2 * capacity)) {
            onDrop.run();
        }
    }

    private synchronized boolean offer(byte[] line, long limit) {
        if (queuedBytes + line.length > limit) {
            unreportedDrops++;
            return false;
        }
        reportDrops();
        enqueue(line);
        return true;
    }

    private void enqueue(byte[] line) {
        queuedBytes += line.length;
        writes.add(() -> {
            out.write(line, 0, line.length);
            out.flush();
            written(line.length);
        });
    }

    /** A gap is reported even if no further line follows it. */
    private synchronized void written(int bytes) {
        queuedBytes -= bytes;
        if (queuedBytes == 0) {
            reportDrops();
        }
    }

    private void reportDrops() {
        if (unreportedDrops > 0) {
            LoggingEvent report = new LoggingEvent();
            report.setTimeStamp(System.currentTimeMillis());
            report.setLevel(Level.WARN);
            report.setLoggerName(QueuedAppender.class.getName());
            report.setMessage("Log lines were dropped, because their reader was too slow: count=" + unreportedDrops);
            unreportedDrops = 0;
            enqueue(bytes(report));
        }
    }

    private byte[] bytes(ILoggingEvent event) {
        return layout.doLayout(event).getBytes(StandardCharsets.UTF_8);
    }

    /** Waits until the lines so far are written, and returns false if the reader has not taken them in time. */
    boolean flush(Duration timeout) {
        CountDownLatch done = new CountDownLatch(1);
        synchronized (this) {
            reportDrops();
            writes.add(done::countDown);
        }
        return Uninterruptibles.awaitUninterruptibly(done, timeout.toNanos(), TimeUnit.NANOSECONDS);
    }
}
