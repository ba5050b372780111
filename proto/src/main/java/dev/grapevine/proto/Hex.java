package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.PublicApi;
import java.util.HexFormat;

/** Converts between bytes and lower-case hexadecimal text, which Fabric's logs use. */
@PublicApi
public final class Hex {
    private static final HexFormat FORMAT = HexFormat.of();

    private Hex() {}

    /** The lower-case hexadecimal form of {@code bytes}. */
    public static String of(ByteString bytes) {
        return FORMAT.formatHex(bytes.toByteArray());
    }

    /**
     * The bytes that {@code hex} stands for.
     *
     * @throws IllegalArgumentException if the text is not an even number of hexadecimal digits
     */
    public static ByteString parse(String hex) {
        return ByteString.copyFrom(FORMAT.parseHex(hex));
    }
}
