package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;

/**
 * Calls to an engine as text, in which those of two peers can be compared. Left out are hashes, keys, the wording of shell scripts, and the
 * fields of a JSON body that have their zero value.
 */
final class Transcript {
    private Transcript() {}

    /** One entry for each call: its first line is the request, and further lines describe the body. */
    static List<String> of(List<StandInEngine.Call> calls) throws IOException {
        List<String> entries = new ArrayList<>();
        for (StandInEngine.Call call : calls) {
            StringBuilder entry = new StringBuilder(call.method() + " " + call.version() + call.path());
            call.query().forEach((name, value) -> entry.append(" " + name + "=" + value));
            if (call.path().equals("/containers/create")) {
                describe("", call.json().any(), entry);
            } else if (!call.body().isEmpty()) {
                files(call.body()).forEach((name, content) -> entry.append("\n  " + name + ": " + describe(content)));
            }
            entries.add(entry.toString()
                    .replaceAll("[0-9a-f]{64}", "HASH")
                    .replaceAll("/build\\d+", "/BUILD")
                    .replaceAll("(localhost|127\\.0\\.0\\.1):\\d+", "ADDRESS"));
        }
        return entries;
    }

    private static void describe(String path, Object value, StringBuilder entry) {
        if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) -> describe(path + (path.isEmpty() ? "" : ".") + name, member, entry));
        } else if (value instanceof List<?> elements) {
            elements.forEach(element -> describe(path, element, entry));
        } else if (value != null && !List.of("", false, 0.0).contains(value)) {
            String text = value instanceof Double number ? Long.toString(number.longValue()) : value.toString();
            entry.append("\n  " + path + ": " + (text.contains("\n") ? "SCRIPT" : text));
        }
    }

    private static String describe(ByteString content) {
        String text = content.toStringUtf8();
        if (text.startsWith("LS0t")) {
            return "base64 of "
                    + describe(ByteString.copyFrom(Base64.getDecoder().decode(text)));
        }
        return text.startsWith("-----") ? text.lines().findFirst().orElseThrow() : text.replace("\n", "\n    ");
    }

    /** The files of a tar archive, which may be gzipped, by name, owner and permissions. */
    static SortedMap<String, ByteString> files(ByteString archive) throws IOException {
        SortedMap<String, ByteString> files = new TreeMap<>();
        InputStream plain = archive.byteAt(0) == (byte) GZIPInputStream.GZIP_MAGIC
                ? new GZIPInputStream(archive.newInput())
                : archive.newInput();
        try (TarArchiveInputStream tar = new TarArchiveInputStream(plain)) {
            for (TarArchiveEntry file = tar.getNextEntry(); file != null; file = tar.getNextEntry()) {
                files.put(
                        "%s %d %o".formatted(file.getName(), file.getLongUserId(), file.getMode() & 0777),
                        ByteString.readFrom(tar));
            }
        }
        return files;
    }
}
