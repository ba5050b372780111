package dev.grapevine.gossipservice;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** A file in memory. A power cut keeps any subset of the changes since its last sync. */
final class VolatileFile implements LedgerFile {
    private static final int SECTOR = 16;

    private final List<UnaryOperator<byte[]>> unsynced = new ArrayList<>();
    private byte[] synced;
    private byte[] current;

    /** Runs at every moment at which the power can fail. */
    Runnable onStep = () -> {};

    /** Whether the next sync fails. As on Linux, its changes then stay readable, and no later sync writes them. */
    boolean failsNextSync;

    VolatileFile(byte[] content) {
        synced = content;
        current = content;
    }

    byte[] content() {
        return current.clone();
    }

    VolatileFile afterPowerCut(BooleanSupplier survives) {
        byte[] content = synced;
        for (UnaryOperator<byte[]> change : unsynced) {
            content = survives.getAsBoolean() ? change.apply(content) : content;
        }
        return new VolatileFile(content);
    }

    private void change(UnaryOperator<byte[]> change) {
        unsynced.add(change);
        current = change.apply(current);
        onStep.run();
    }

    @Override
    public long length() {
        return current.length;
    }

    @Override
    public byte[] read(long offset, int length) {
        return Arrays.copyOfRange(current, (int) Math.min(offset, length()), (int) Math.min(offset + length, length()));
    }

    @Override
    public void write(long offset, byte[] bytes) {
        for (int next = 0; next < bytes.length; next += SECTOR) {
            byte[] sector = Arrays.copyOfRange(bytes, next, Math.min(next + SECTOR, bytes.length));
            int start = (int) offset + next;
            change(before -> {
                byte[] after = Arrays.copyOf(before, Math.max(before.length, start + sector.length));
                System.arraycopy(sector, 0, after, start, sector.length);
                return after;
            });
        }
    }

    @Override
    public void truncate(long length) {
        change(before -> Arrays.copyOf(before, (int) length));
    }

    @Override
    public void sync() throws IOException {
        if (failsNextSync) {
            failsNextSync = false;
            unsynced.clear();
            throw new IOException("sync failed");
        }
        synced = afterPowerCut(() -> true).synced;
        unsynced.clear();
        onStep.run();
    }
}
