package dev.grapevine.data;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.api.PublicApi;
import java.util.Optional;

/**
 * A set of members that replicate data. Only these members receive the data and may write it.
 *
 * @param name the name of the scope in messages
 */
@PublicApi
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

    /** The peers that satisfy a channel's Readers policy. The Writers policy usually admits only clients. */
    public static Scope channel(ChannelId channel) {
        return new Scope(CHANNEL + channel.name());
    }

    /** A group whose members the application selects. */
    public static Scope group(String name) {
        return new Scope(GROUP + name);
    }

    /** Returns the organisation, if this is the scope of one. */
    public Optional<MspId> organisation() {
        return after(ORGANISATION).map(MspId::new);
    }

    /** Returns the channel, if this is the scope of one. */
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
