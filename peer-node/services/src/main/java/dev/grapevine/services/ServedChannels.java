package dev.grapevine.services;

import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.ChannelId;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The channels that this node has open, and why it has not opened others that it is in. Safe from any thread. */
public final class ServedChannels implements JoinedChannels {
    private final Path storage;
    private final Map<ChannelId, ServedChannel> open = new ConcurrentSkipListMap<>();
    private final Map<ChannelId, String> unopened = new ConcurrentSkipListMap<>();

    /** @param storage this node's folder, of which clients learn nothing */
    public ServedChannels(Path storage) {
        this.storage = storage;
    }

    public void add(ServedChannel channel) {
        open.put(channel.id(), channel);
        unopened.remove(channel.id());
    }

    /** Notes that a channel cannot be opened; false if the same reason was noted before. */
    public boolean fail(ChannelId channel, String why) {
        return !why.equals(unopened.put(channel, why));
    }

    /** Turns a channel into one that cannot be opened. Clients are never told in between that there is no such channel. */
    public void suspend(ChannelId channel, String why) {
        unopened.put(channel, why);
        open.remove(channel);
    }

    /** Forgets a channel, and returns it if it was open. */
    public Optional<ServedChannel> remove(ChannelId channel) {
        unopened.remove(channel);
        return Optional.ofNullable(open.remove(channel));
    }

    public List<ChannelId> names() {
        return List.copyOf(open.keySet());
    }

    @Override
    public Collection<ServedChannel> all() {
        return List.copyOf(open.values());
    }

    /** Whether a channel has yet to reach the height that it had before a rollback. */
    public boolean isAnyRolledBack() {
        return open.values().stream().anyMatch(channel -> channel.ledger().preResetHeight() > 0);
    }

    /** The channels that could not be opened, with the reasons. */
    public Map<ChannelId, String> unopened() {
        return new TreeMap<>(unopened);
    }

    @Override
    public Optional<ServedChannel> find(ChannelId channel) {
        return Optional.ofNullable(open.get(channel));
    }

    /**
     * A channel for administrators.
     *
     * @throws NotJoinedException if this node is not in the channel
     * @throws NoStateException if this node cannot open it
     */
    public ServedChannel require(String name) {
        return lookUp(name, NoStateException::new).orElseThrow(() -> new NotJoinedException(name));
    }

    /**
     * A channel for clients.
     *
     * @throws StatusRuntimeException if this node is in the channel and cannot open it: "no such channel" would look final to clients
     */
    @Override
    public Optional<ServedChannel> find(String name) {
        return lookUp(name, why -> Status.UNAVAILABLE.withDescription(why).asRuntimeException());
    }

    private Optional<ServedChannel> lookUp(String name, Function<String, RuntimeException> unavailable) {
        if (!ChannelId.isLegal(name)) {
            return Optional.empty();
        }
        ChannelId channel = new ChannelId(name);
        @Nullable String why = unopened.get(channel);
        Optional<ServedChannel> found = find(channel);
        if (found.isEmpty() && why != null) {
            throw unavailable.apply("this peer is in channel '" + name + "' and cannot open it: "
                    + why.replace(storage + File.separator, ""));
        }
        return found;
    }
}
