package dev.grapevine.power;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** Holds each sync of this process before and after it happens, one sync at a time. {@code report-syncs.c} is the other end. */
final class SyncListener implements Closeable {
    /** These methods must not sync a file in this process. */
    interface Observer {
        void before(Path file) throws IOException;

        void after(Path file) throws IOException;
    }

    private final Path socket = Path.of(System.getenv("POWER_SOCKET"));
    private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    SyncListener(Observer observer) throws IOException {
        Files.deleteIfExists(socket);
        server.bind(UnixDomainSocketAddress.of(socket));
        new Thread(() -> listen(observer), "sync-listener").start();
    }

    private void listen(Observer observer) {
        try (server) {
            while (true) {
                try (SocketChannel syncing = server.accept()) {
                    hold(syncing, observer);
                }
            }
        } catch (ClosedChannelException stopped) {
            ended.complete(null);
        } catch (IOException | RuntimeException | Error e) {
            ended.completeExceptionally(e);
        }
    }

    private static void hold(SocketChannel syncing, Observer observer) throws IOException {
        BufferedReader lines = new BufferedReader(Channels.newReader(syncing, StandardCharsets.UTF_8));
        Path file = Path.of(lines.readLine());
        observer.before(file);
        syncing.write(ByteBuffer.allocate(1));
        if (lines.readLine() != null) {
            observer.after(file);
            syncing.write(ByteBuffer.allocate(1));
        }
    }

    /** Throws what the observer has thrown. */
    @Override
    public void close() throws IOException {
        server.close();
        Files.delete(socket);
        ended.join();
    }
}
