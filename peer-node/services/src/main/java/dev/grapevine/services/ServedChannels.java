package dev.grapevine.services;

import dev.grapevine.chaincode.proposal.JoinedChannels;
import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.ledger.lifecycle.ChannelLifecycle;
import dev.grapevine.ledger.lifecycle.ChannelLifecycles;
import dev.grapevine.proto.ChannelId;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.File;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;

/** The channels that this node has open. All methods are thread-safe. */
public final class ServedChannels implements JoinedChannels {
    private final Path storage;
    private final Map<ChannelId, ServedChannel> open = new ConcurrentSkipListMap<>();
    /** Every proposal asks for rollbacks, and none begins while a ledger is open. */
    private final Map<ChannelId, ServedChannel> openedAfterRollback = new ConcurrentSkipListMap<>();

    private final ChannelLifecycles lifecycles;

    /** @param storage this node's folder, of which clients learn nothing */
    public ServedChannels(Path storage, ChannelLifecycles lifecycles) {
        this.storage = storage;
        this.lifecycles = lifecycles;
    }

    /** Begins to serve a channel. Clients are never told in between that there is no such channel. */
    public void add(ServedChannel channel) {
        lifecycles.of(channel.id()).open(channel.ledger().conditions());
        if (channel.ledger().preResetHeight() > 0) {
            openedAfterRollback.put(channel.id(), channel);
        }
        open.put(channel.id(), channel);
    }

    /** Stops serving a channel that has entered another phase, and returns it if it was open. */
    public Optional<ServedChannel> remove(ChannelId channel) {
        ServedChannel removed = open.remove(channel);
        openedAfterRollback.remove(channel);
        return Optional.ofNullable(removed);
    }

    /** The phases and conditions of all channels, also of those that are not open. */
    public ChannelLifecycles lifecycles() {
        return lifecycles;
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
        return openedAfterRollback.values().stream()
                .anyMatch(channel -> channel.ledger().preResetHeight() > 0);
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
        Optional<ServedChannel> found = find(channel);
        Optional<String> why =
                found.isPresent() ? Optional.empty() : lifecycles.find(channel).flatMap(ChannelLifecycle::whyNotServed);
        if (why.isPresent()) {
            throw unavailable.apply("this peer is in channel '" + name + "' and cannot open it: "
                    + why.get().replace(storage + File.separator, ""));
        }
        return found;
    }
}
