package dev.grapevine.data;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import java.util.Optional;

/**
 * The peers that share some data: they alone get it, and they alone may write it.
 *
 * @param name as it travels
 */
public record Scope(String name) {
    private static final String ORGANISATION = "organisation/";
    private static final String CHANNEL = "channel/";
    private static final String GROUP = "group/";

    /** All members of the network. */
    public static final Scope EVERYBODY = new Scope("everybody");

    /** The members of one organisation. */
    public static Scope organisation(MspId organisation) {
        return new Scope(ORGANISATION + organisation.name());
    }

    /** The peers of a channel, by its policy Readers: Writers are clients, mostly, and no peers. */
    public static Scope channel(ChannelId channel) {
        return new Scope(CHANNEL + channel.name());
    }

    /** Members that their programs choose. */
    public static Scope group(String name) {
        return new Scope(GROUP + name);
    }

    /** The organisation whose members these are; empty if it does not matter. */
    public Optional<MspId> organisation() {
        return after(ORGANISATION).map(MspId::new);
    }

    /** The channel whose peers these are; empty if they are not those of a channel. */
    public Optional<ChannelId> channel() {
        return after(CHANNEL).map(ChannelId::new);
    }

    private Optional<String> after(String kind) {
        return name.startsWith(kind) ? Optional.of(name.substring(kind.length())) : Optional.empty();
    }

    @Override
    public String toString() {
        return name;
    }
}
