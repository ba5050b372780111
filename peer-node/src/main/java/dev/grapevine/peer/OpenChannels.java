package dev.grapevine.peer;

import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.services.ServedChannel;
import dev.grapevine.services.deliver.DeliverChain;
import dev.grapevine.services.gateway.GatewayChannel;
import dev.grapevine.services.plan.EndorsedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/** The channels that this node has open, and why it has not opened others that it is in. Safe from any thread. */
final class OpenChannels {
    private final Path storage;
    private final Map<ChannelId, OpenChannel> open = new ConcurrentSkipListMap<>();
    private final Map<ChannelId, String> unopened = new ConcurrentSkipListMap<>();

    /** @param storage this node's folder, of which clients learn nothing */
    OpenChannels(Path storage) {
        this.storage = storage;
    }

    void add(OpenChannel channel) {
        open.put(channel.id(), channel);
        unopened.remove(channel.id());
    }

    /** Notes that a channel cannot be opened; false if that is no news. */
    boolean fail(ChannelId channel, String why) {
        return !why.equals(unopened.put(channel, why));
    }

    /** The channel if it was open; empty if it was not, or could not be opened. */
    Optional<OpenChannel> remove(ChannelId channel) {
        unopened.remove(channel);
        return Optional.ofNullable(open.remove(channel));
    }

    List<ChannelId> names() {
        return List.copyOf(open.keySet());
    }

    Collection<OpenChannel> all() {
        return List.copyOf(open.values());
    }

    /** The channels that could not be opened, with the reasons. */
    Map<ChannelId, String> unopened() {
        return new TreeMap<>(unopened);
    }

    Optional<OpenChannel> find(ChannelId channel) {
        return Optional.ofNullable(open.get(channel));
    }

    /** The ledger of a channel, for programs. */
    Optional<ChannelLedger> ledger(ChannelId channel) {
        return find(channel).map(OpenChannel::readable);
    }

    /** A channel, for plans of endorsements. */
    Optional<EndorsedChannel> endorsed(ChannelId channel) {
        return find(channel).map(found -> found);
    }

    /**
     * A channel for clients.
     *
     * @throws StatusRuntimeException if this node is in it and cannot open it: "there is none" would look final to them
     */
    Optional<OpenChannel> served(String name) {
        if (!ChannelId.isLegal(name)) {
            return Optional.empty();
        }
        ChannelId channel = new ChannelId(name);
        @Nullable String why = unopened.get(channel);
        Optional<OpenChannel> found = find(channel);
        if (found.isEmpty() && why != null) {
            throw Status.UNAVAILABLE
                    .withDescription("this peer is in channel '" + name + "' and cannot open it: "
                            + why.replace(storage + File.separator, ""))
                    .asRuntimeException();
        }
        return found;
    }

    /** As {@link dev.grapevine.services.ServedChannels#find} has it. */
    Optional<ServedChannel> channel(String name) {
        return served(name).map(found -> found);
    }

    Optional<DeliverChain> chain(String name) {
        return served(name).map(found -> found);
    }

    Optional<DeliverChain> filteredChain(String name) {
        return served(name).map(found -> found.forUsersOf("event/FilteredBlock"));
    }

    /** A channel for those who may use this resource of it through the gateway. */
    Optional<GatewayChannel> gatewayChannel(String name, String resource) {
        return served(name).map(found -> found.gateway(resource));
    }
}
