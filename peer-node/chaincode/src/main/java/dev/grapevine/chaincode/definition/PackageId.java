package dev.grapevine.chaincode.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.Hex;

/**
 * The name of a chaincode package: its label, a colon, and the hash of its file in hexadecimal. A running chaincode introduces itself by it.
 *
 * @param text the whole id, such as {@code basic_1.0:5f3c…}
 */
public record PackageId(String text) {
    public static PackageId of(String label, ByteString file) {
        return ofHash(label, Sha256.of(file));
    }

    public static PackageId ofHash(String label, ByteString sha256) {
        return new PackageId(label + ":" + Hex.of(sha256));
    }

    public String label() {
        int end = text.lastIndexOf(':');
        return end < 0 ? text : text.substring(0, end);
    }

    @Override
    public String toString() {
        return text;
    }
}
