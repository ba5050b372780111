package dev.grapevine.peer.standalone;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.files.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/**
 * The host names and the CRLs that a peer has had. Its file has a line {@code host NAME} or {@code crl BASE64} for each.
 *
 * @param crls in DER
 */
record RenewalRecord(List<String> hosts, List<ByteString> crls) {
    static final RenewalRecord NONE = new RenewalRecord(List.of(), List.of());

    private static final String HOST = "host ";
    private static final String CRL = "crl ";

    static DurableFile fileIn(Path dataDirectory) {
        return new DurableFile(dataDirectory.resolve("renewal"));
    }

    /** @throws IllegalArgumentException if the file is damaged */
    static RenewalRecord read(DurableFile file) {
        try {
            return file.read()
                    .map(bytes -> parse(new String(bytes, StandardCharsets.UTF_8)))
                    .orElse(NONE);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file + ": " + Printable.reason(e), e);
        }
    }

    private static RenewalRecord parse(String text) {
        List<String> hosts = new ArrayList<>();
        List<ByteString> crls = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(HOST)) {
                hosts.add(line.substring(HOST.length()));
            } else if (line.startsWith(CRL)) {
                crls.add(ByteString.copyFrom(Base64.getDecoder().decode(line.substring(CRL.length()))));
            } else {
                throw new IllegalArgumentException("a recorded line is neither a host name nor a CRL");
            }
        }
        return new RenewalRecord(hosts, crls);
    }

    void write(DurableFile file) throws IOException {
        StringBuilder text = new StringBuilder();
        hosts.forEach(host -> text.append(HOST).append(Printable.of(host)).append('\n'));
        crls.forEach(crl -> text.append(CRL)
                .append(Base64.getEncoder().encodeToString(crl.toByteArray()))
                .append('\n'));
        file.replace(text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
