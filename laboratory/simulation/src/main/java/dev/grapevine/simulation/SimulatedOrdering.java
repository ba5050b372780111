package dev.grapevine.simulation;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.settings.DeliveryKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import dev.grapevine.state.deliver.OrderingNodes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.hyperledger.fabric.protos.common.ChannelHeader;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.Payload;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.jspecify.annotations.Nullable;

/** The ordering service of a simulation: the channels' blocks, delivered by any of its nodes to whoever asks and can reach them. */
public final class SimulatedOrdering {
    private static final Duration LATENCY = Duration.ofMillis(2);

    /** As many as can stand one that does anything at all. */
    private static final List<OrdererEndpoint> NODES = IntStream.range(0, 4)
            .mapToObj(number -> new OrdererEndpoint("orderer" + number + ":7050", List.of()))
            .toList();

    private static final int LIARS = 1;

    /** A peer gives up a silent dial after this time, and a silent stream after twice this time. */
    private static final Duration TIMEOUT = DeliveryKeys.CONN_TIMEOUT.defaultValue();

    private final Map<ChannelId, OrderedChain> chains = new TreeMap<>();
    private final ChannelId first;
    private final Sites sites;
    private final List<Client> clients = new ArrayList<>();
    private final Set<String> cutOff = new HashSet<>();
    private final Set<String> dropped = new HashSet<>();
    private final Set<OrdererEndpoint> down = new HashSet<>();
    private final Set<String> refused = new HashSet<>();
    private final Set<OrdererEndpoint> withoutBlocks = new HashSet<>();
    private final Set<OrdererEndpoint> withoutHeaders = new HashSet<>();

    private final Map<String, List<OrdererEndpoint>> unrouted = new HashMap<>();
    private @Nullable Duration idleLimit;

    SimulatedOrdering(ChannelId first, Sites sites) {
        this.first = first;
        this.sites = sites;
    }

    Set<ChannelId> channels() {
        return chains.keySet();
    }

    OrderedChain chain(ChannelId channel) {
        return Objects.requireNonNull(chains.get(channel));
    }

    /** Puts a block at the end of a chain. A genesis block begins a channel. */
    void order(ChannelId channel, ByteString block) {
        chains.computeIfAbsent(channel, begun -> new OrderedChain()).add(block);
        streams(address -> true).forEach(Stream::send);
    }

    /** Keeps these nodes from reaching it; whoever is not named can. */
    public void cutOff(Set<String> addresses) {
        cutOff.clear();
        cutOff.addAll(addresses);
        streams(cutOff::contains).forEach(Stream::breakOff);
    }

    /** Drops the packets of these peers silently, and those of no others. A stream that has lost packets does not recover. */
    public void drop(Set<String> addresses) {
        dropped.clear();
        dropped.addAll(addresses);
        streams(dropped::contains).forEach(stream -> stream.timeOut(TIMEOUT.multipliedBy(2)));
    }

    /** Refuses one peer's connections to these orderers, and to no others. */
    public void cutRoutes(String address, List<OrdererEndpoint> orderers) {
        unrouted.put(address, List.copyOf(orderers));
        streams(address::equals).stream()
                .filter(stream -> orderers.contains(stream.node))
                .forEach(Stream::breakOff);
    }

    /** Lets these orderers accept streams and deliver nothing, and lets all others deliver. */
    public void silenceOnly(List<OrdererEndpoint> silent) {
        withoutBlocks.clear();
        withoutHeaders.clear();
        silent.forEach(node -> withhold(node, false));
        streams(address -> true).forEach(Stream::send);
    }

    /** Stops these orderers, and lets all others run. */
    public void stopOnly(List<OrdererEndpoint> stopped) {
        down.clear();
        down.addAll(stopped);
        streams(address -> true).stream()
                .filter(stream -> down.contains(stream.node))
                .forEach(Stream::breakOff);
    }

    /** Puts a proxy before the orderers, which ends a stream that has been idle for so long. */
    public void closeIdleStreamsAfter(Duration limit) {
        idleLimit = limit;
    }

    /** The streams that the running peers have tried to open. */
    public long dials() {
        return clients.stream().mapToLong(client -> client.dials).sum();
    }

    /** The addresses of the peers that have a stream of the first channel's blocks. */
    public List<String> readers() {
        return streams(address -> true).stream()
                .filter(stream -> !stream.ofHeaders && stream.channel.equals(first))
                .map(stream -> stream.client.address)
                .toList();
    }

    /** Answers a node from now on that it may not read the channel, as one whose certificate was revoked. */
    void refuse(String address) {
        refused.add(address);
        streams(address::equals).forEach(Stream::refuse);
    }

    /**
     * Has the ordering node that brings blocks to a peer bring none to anybody, and say nothing.
     *
     * @param headers whether it goes on sending headers
     */
    void withhold(String address, boolean headers) {
        streams(address::equals).stream()
                .filter(stream -> !stream.ofHeaders)
                .forEach(stream -> withhold(stream.node, headers));
    }

    /** The same, of all of them. */
    void withholdAll(boolean headers) {
        NODES.forEach(node -> withhold(node, headers));
    }

    private void withhold(OrdererEndpoint node, boolean headersToo) {
        withoutBlocks.add(node);
        if (!headersToo) {
            withoutHeaders.add(node);
        }
    }

    /** All of its nodes serve again. */
    void mend() {
        silenceOnly(List.of());
    }

    /** Ends the streams of a node that has crashed. */
    void forget(String address) {
        clients.removeIf(client -> client.address.equals(address));
    }

    private List<Stream> streams(Predicate<String> address) {
        return clients.stream()
                .filter(client -> address.test(client.address))
                .flatMap(client -> client.streams.stream())
                .toList();
    }

    /** How a node reaches it from now on. */
    OrdererStream.Source source(String address, Scheduler scheduler) {
        Client client = new Client(address, scheduler);
        clients.add(client);
        return client;
    }

    public static OrderingNodes nodes() {
        return new OrderingNodes(NODES, LIARS);
    }

    private record Seek(ChannelId channel, SeekInfo info) {}

    private static Seek parse(Envelope seek) {
        try {
            Payload payload = Payload.parseFrom(seek.getPayload());
            String channel = ChannelHeader.parseFrom(payload.getHeader().getChannelHeader())
                    .getChannelId();
            return new Seek(new ChannelId(channel), SeekInfo.parseFrom(payload.getData()));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("a peer sent a seek that does not parse", e);
        }
    }

    /** A node and its streams. While nodes run, each touches nothing else here but the blocks, which it only reads. */
    private final class Client implements OrdererStream.Source {
        private final String address;
        private final Scheduler scheduler;
        private final List<Stream> streams = new ArrayList<>();
        private long dials;

        Client(String address, Scheduler scheduler) {
            this.address = address;
            this.scheduler = scheduler;
        }

        @Override
        public OrdererStream open(OrdererEndpoint endpoint, Envelope seek, OrdererStream.Listener listener) {
            dials++;
            Stream stream = new Stream(this, endpoint, parse(seek), listener);
            if (dropped.contains(address)) {
                stream.timeOut(TIMEOUT);
            } else if (cutOff.contains(address)
                    || down.contains(endpoint)
                    || unrouted.getOrDefault(address, List.of()).contains(endpoint)) {
                scheduler.schedule(LATENCY, () -> stream.end("unreachable"));
            } else if (refused.contains(address)) {
                stream.refuse();
            } else {
                streams.add(stream);
                scheduler.schedule(LATENCY, stream::confirm);
                stream.request();
            }
            return stream;
        }
    }

    private final class Stream implements OrdererStream {
        private final Client client;
        private final OrdererEndpoint node;
        private final ChannelId channel;
        private final boolean ofHeaders;
        private final Listener listener;
        private final Alarm idle;
        private long next;
        private int wanted;
        private int arriving;
        private boolean ended;

        Stream(Client client, OrdererEndpoint node, Seek seek, Listener listener) {
            this.channel = seek.channel();
            this.client = client;
            this.node = node;
            this.ofHeaders = seek.info().getContentType() == SeekInfo.SeekContentType.HEADER_WITH_SIG;
            this.next = seek.info().getStart().getSpecified().getNumber();
            this.listener = listener;
            this.idle = new Alarm(client.scheduler);
        }

        @Override
        public void request() {
            if (idleLimit != null) {
                idle.set(idleLimit, this::breakOff);
            }
            wanted++;
            send();
        }

        void send() {
            if ((ofHeaders ? withoutHeaders : withoutBlocks).contains(node) || !client.streams.contains(this)) {
                return;
            }
            while (wanted > 0 && next < chain(channel).height() && !ended) {
                wanted--;
                ByteString block = chain(channel).get(next++, ofHeaders);
                arriving++;
                client.scheduler.schedule(
                        LATENCY.plus(sites.cross(node.address(), client.address, block.size())), () -> deliver(block));
            }
        }

        @Override
        public boolean isArriving() {
            return arriving > 0;
        }

        private void deliver(ByteString block) {
            arriving--;
            if (!ended) {
                listener.onBlock(block);
            }
        }

        void confirm() {
            if (!ended) {
                listener.onReached();
            }
        }

        void breakOff() {
            client.streams.remove(this);
            client.scheduler.execute(() -> end("connection lost"));
        }

        void timeOut(Duration after) {
            client.streams.remove(this);
            client.scheduler.schedule(after, () -> end("no response"));
        }

        void refuse() {
            client.streams.remove(this);
            client.scheduler.schedule(LATENCY, () -> {
                if (!ended) {
                    listener.onStatus(Status.FORBIDDEN);
                }
            });
        }

        void end(String reason) {
            if (!ended) {
                ended = true;
                listener.onClosed(reason);
            }
        }

        @Override
        public void cancel() {
            idle.cancel();
            ended = true;
            client.streams.remove(this);
        }
    }
}
