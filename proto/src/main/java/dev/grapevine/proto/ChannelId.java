package dev.grapevine.proto;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.proto.api.PublicApi;

/** The name of a channel: {@code [a-z][a-z0-9.-]*}, at most 249 characters, as Fabric demands. */
@PublicApi
public record ChannelId(String name) implements Comparable<ChannelId> {
    private static final int MAX_LENGTH = 249;

    /** @throws IllegalArgumentException if the name is not a legal channel name */
    public ChannelId {
        if (!isLegal(name)) {
            throw new IllegalArgumentException("illegal channel name '" + name
                    + "': it must start with a lower-case letter, contain only lower-case letters, digits, '.'"
                    + " and '-', and have at most " + MAX_LENGTH + " characters");
        }
    }

    /** Whether Fabric would accept this name for a channel. */
    public static boolean isLegal(String name) {
        // Every call of a client makes several of these checks, and a regular expression would show in its cost.
        for (int index = 0; index < name.length(); index++) {
            char next = name.charAt(index);
            boolean isLetter = next >= 'a' && next <= 'z';
            if (!isLetter && (index == 0 || "0123456789.-".indexOf(next) < 0)) {
                return false;
            }
        }
        return !name.isEmpty() && name.length() <= MAX_LENGTH;
    }

    /** The UTF-8 form, as in the channel field of a gossip message. */
    public ByteString bytes() {
        return ByteString.copyFromUtf8(name);
    }

    /**
     * The channel MAC that conceals this channel's name in state-info messages: SHA-256(PKI-ID || name).
     *
     * @param pkiId the peer the message speaks of (state info) or that sends it (state-info pull request)
     */
    public ByteString mac(PkiId pkiId) {
        return Sha256.of(pkiId.bytes(), bytes());
    }

    @Override
    public int compareTo(ChannelId other) {
        return name.compareTo(other.name);
    }

    @Override
    public String toString() {
        return name;
    }
}
