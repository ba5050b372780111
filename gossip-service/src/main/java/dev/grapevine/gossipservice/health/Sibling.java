package dev.grapevine.gossipservice.health;

import dev.grapevine.channel.Standing;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Another live peer of this organisation that serves clients.
 *
 * @param channels what it announces in the channels that this peer has open too, by their names
 */
public record Sibling(Map<String, InChannel> channels) {
    /** The standing is empty for a Go peer or a gossip service. */
    public record InChannel(long height, Optional<Standing> standing) {}

    Stream<Standing> standings() {
        return channels.values().stream().flatMap(channel -> channel.standing().stream());
    }

    boolean announcesStanding() {
        return standings().findAny().isPresent();
    }

    boolean isReady() {
        return announcesStanding() && standings().allMatch(Standing::isReady);
    }

    boolean isSoundIn(String channel) {
        return in(channel)
                .flatMap(InChannel::standing)
                .filter(Standing::isSound)
                .isPresent();
    }

    Optional<InChannel> in(String channel) {
        return Optional.ofNullable(channels.get(channel));
    }
}
