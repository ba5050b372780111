package dev.grapevine.s3;

import java.io.IOException;
import java.io.InputStream;

/** A download that continues where its connection broke off or stalled. The SDK repeats a request only until its response begins. */
final class ResumingStream extends InputStream {
    private final Source source;
    private final long length;
    private InputStream body;
    private long done;
    private int attempts = 1;

    /** Requests the rest of a range. Objects never change, so the parts fit together. */
    interface Source {
        InputStream after(long done) throws IOException;
    }

    ResumingStream(Source source, long length) throws IOException {
        this.source = source;
        this.length = length;
        this.body = source.after(0);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int wanted) throws IOException {
        while (true) {
            try {
                int count = body.read(into, offset, wanted);
                done += Math.max(0, count);
                return count;
            } catch (IOException e) {
                resume(e);
            }
        }
    }

    private void resume(IOException failure) throws IOException {
        if (attempts++ >= SdkProvider.ATTEMPTS || Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        body.close();
        try {
            body = done < length ? source.after(done) : InputStream.nullInputStream();
        } catch (IOException e) {
            failure.addSuppressed(e);
            throw failure;
        }
    }

    @Override
    public void close() throws IOException {
        body.close();
    }
}
