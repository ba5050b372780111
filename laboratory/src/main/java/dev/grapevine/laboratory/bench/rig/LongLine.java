package dev.grapevine.laboratory.bench.rig;

import com.google.common.net.InetAddresses;
import dev.grapevine.cli.console.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * A long Ethernet cable between two new devices, which needs no {@code netem}. Each is a VXLAN tunnel that sends its frames as UDP datagrams to
 * a thread of this process. The thread delays them, and passes them to the other tunnel. The line lasts until the process exits, which must
 * have a network namespace of its own.
 */
public final class LongLine {
    public static final String NEAR_END = "line0";
    public static final String FAR_END = "line1";

    private static final int TUNNEL_PORT = 4789;
    private static final int RELAY_PORT = 4790;

    /** This byte of a datagram has the tunnel's ID, which is 0 at the near end and 1 at the far end. */
    private static final int ID_OFFSET = 6;

    /** The headers of VXLAN and Ethernet precede the IP packet. */
    private static final int HEADER_BYTES = 8 + 14;

    private static final int SOCKET_BUFFER_BYTES = 16 << 20;
    private static final Duration TICK = Duration.ofMillis(1);

    private final DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET);
    private final InetSocketAddress tunnels = new InetSocketAddress(InetAddresses.forString("127.0.0.1"), TUNNEL_PORT);
    private final List<LineQueue> queues;
    private final AtomicLongArray delivered = new AtomicLongArray(2);

    /** Creates both devices. The caller gives them addresses or adds them to bridges, and sets them up. */
    public LongLine(Line line) throws IOException {
        queues = List.of(new LineQueue(line, new SplittableRandom()), new LineQueue(line, new SplittableRandom()));
        try {
            // A tunnel sends nothing to a local unicast address, unless another tunnel listens there.
            Linux.run(List.of("sh", "-e"), """
                ip link set dev lo up
                for id in 0 1; do
                  ip link add name line$id mtu %d type vxlan id $id dstport %d nolearning
                  bridge fdb append 00:00:00:00:00:00 dev line$id dst 127.255.255.255 port %d
                done
                """.formatted(line.mtu(), TUNNEL_PORT, RELAY_PORT));
        } catch (CommandFailure e) {
            throw new CommandFailure("cannot create the line. " + LineOptions.NEEDS + " " + e.getMessage());
        }
        socket.setOption(StandardSocketOptions.SO_RCVBUF, SOCKET_BUFFER_BYTES)
                .bind(new InetSocketAddress(RELAY_PORT))
                .configureBlocking(false);
        Thread relay = new Thread(this::relay, "long-line");
        relay.setDaemon(true);
        relay.start();
    }

    /** Returns the bytes of the IP packets that have reached the far end. */
    public long bytesOut() {
        return delivered.get(0);
    }

    /** Returns the bytes of the IP packets that have reached the near end. */
    public long bytesBack() {
        return delivered.get(1);
    }

    /** While packets travel, the thread wakes once in a tick, and not for each of them. */
    private void relay() {
        ByteBuffer datagram = ByteBuffer.allocateDirect(1 << 16);
        try (Selector selector = Selector.open()) {
            socket.register(selector, SelectionKey.OP_READ);
            while (socket.isOpen()) {
                if (queues.stream().allMatch(LineQueue::isEmpty)) {
                    selector.select(ready -> {});
                } else {
                    Await.elapse(TICK);
                }
                while (socket.receive(datagram.clear()) != null) {
                    ByteBuffer copy = ByteBuffer.allocate(datagram.position()).put(datagram.flip());
                    queues.get(copy.get(ID_OFFSET)).offer(copy.flip(), System.nanoTime());
                }
                deliver(0);
                deliver(1);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void deliver(int from) throws IOException {
        LineQueue queue = queues.get(from);
        long now = System.nanoTime();
        for (ByteBuffer datagram = queue.poll(now); datagram != null; datagram = queue.poll(now)) {
            delivered.addAndGet(from, datagram.remaining() - HEADER_BYTES);
            socket.send(datagram.put(ID_OFFSET, (byte) (1 - from)), tunnels);
        }
    }
}
