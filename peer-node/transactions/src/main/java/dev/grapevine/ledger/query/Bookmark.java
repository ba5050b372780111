package dev.grapevine.ledger.query;

import dev.grapevine.ledger.document.Json;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Base64;
import java.util.Map;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * The last row of a page, in CouchDB's encoding. Chaincodes return bookmarks, so they are endorsed, and clients hand them to other peers.
 *
 * @param key the row's key in the index: the array of the indexed values, or the id for the primary index
 * @param id the key of the row's document
 */
record Bookmark(Json key, String id) {
    /** What CouchDB returns for a first page without rows. It is no valid bookmark. */
    static final String NONE = "nil";

    private static final String KEY = "startkey";
    private static final String ID = "startkey_docid";
    private static final int ERLANGS_LEVEL = 6;
    private static final int COMPRESSION_HEADER = 1 + Integer.BYTES;

    /** The most that a bookmark may unpack to. */
    private static final int MAX_BYTES = 1 << 17;

    String encode() {
        TermWriter term = new TermWriter();
        term.list(2);
        term.property(ID);
        term.scalar(new Json.Text(id));
        term.property(KEY);
        key.walk(term);
        term.endList();
        byte[] plain = term.toByteArray();
        ByteBuffer bytes = ByteBuffer.allocate(1 + plain.length).put((byte) TermWriter.VERSION);
        if (!compress(plain, bytes)) {
            bytes.position(1).put(plain);
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(Arrays.copyOf(bytes.array(), bytes.position()));
    }

    /** Erlang compresses a term unless that makes it longer; returns whether the compressed term fits. */
    private static boolean compress(byte[] plain, ByteBuffer into) {
        Deflater deflater = new Deflater(ERLANGS_LEVEL);
        try {
            deflater.setInput(plain);
            deflater.finish();
            deflater.deflate(into.put((byte) TermWriter.COMPRESSED).putInt(plain.length));
            return deflater.finished();
        } finally {
            deflater.end();
        }
    }

    /** @throws QueryException if the text is no bookmark */
    static Bookmark decode(String text) {
        try {
            TermReader.require(text.indexOf('=') < 0 && text.length() <= 2 * MAX_BYTES);
            ByteBuffer bytes = ByteBuffer.wrap(Base64.getUrlDecoder().decode(text));
            TermReader.require(bytes.get() == (byte) TermWriter.VERSION && bytes.remaining() > COMPRESSION_HEADER);
            Map<String, Json> properties =
                    new TermReader(bytes.get(1) == TermWriter.COMPRESSED ? inflate(bytes) : bytes).properties();
            Json key = properties.get(KEY);
            if (key != null && properties.get(ID) instanceof Json.Text id) {
                return new Bookmark(key, id.value());
            }
            throw invalid(text);
        } catch (IllegalArgumentException | BufferUnderflowException | DataFormatException e) {
            throw invalid(text);
        }
    }

    private static ByteBuffer inflate(ByteBuffer bytes) throws DataFormatException {
        int size = bytes.position(2).getInt();
        TermReader.require(size >= 0 && size <= MAX_BYTES);
        Inflater inflater = new Inflater();
        try {
            ByteBuffer plain = ByteBuffer.allocate(size + 1);
            inflater.setInput(bytes);
            TermReader.require(inflater.inflate(plain) == size && inflater.finished());
            return plain.flip();
        } finally {
            inflater.end();
        }
    }

    private static QueryException invalid(String text) {
        String quoted = text.replace("\\", "\\\\").replace("\"", "\\\"");
        return QueryException.badRequest("invalid_bookmark", "Invalid bookmark value: \"" + quoted + "\"");
    }
}
