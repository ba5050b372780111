package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.proto.Hex;
import java.io.IOException;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The names of a package's image and container. They are a Go peer's, so that its images are found and scripts can clean up after either. */
record Names(String image, String container) {
    private static final Pattern FOREIGN = Pattern.compile("[^A-Za-z0-9_.-]");
    private static final Pattern REPOSITORY = Pattern.compile("[a-z0-9]++(?:[._-][a-z0-9]++)*+");

    static Names of(String networkId, String peerId, PackageId id) throws IOException {
        String base = Stream.of(networkId, peerId, id.text())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("-"))
                .replace(':', '-');
        String container = FOREIGN.matcher(base).replaceAll("-");
        String image = (container + "-" + Hex.of(Sha256.of(ByteString.copyFromUtf8(base)))).toLowerCase(Locale.ROOT);
        if (!REPOSITORY.matcher(image).matches()) {
            throw new IOException("Error constructing Docker VM Name. '" + image + "' breaks Docker's repository naming"
                    + " rules; the label, peer.id and peer.networkId must not have two punctuation marks in a row");
        }
        return new Names(image, container);
    }
}
