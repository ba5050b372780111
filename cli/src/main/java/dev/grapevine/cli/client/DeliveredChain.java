package dev.grapevine.cli.client;

import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.migration.replay.GoPeerBlocks;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekNewest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.jspecify.annotations.Nullable;

/**
 * Follows a channel through a peer's Deliver service, and reads only a few blocks ahead of its caller.
 *
 * <p>If the Deliver service freezes, the shadow logs that after two and a half minutes.
 */
public final class DeliveredChain implements GoPeerBlocks {
    private static final int AHEAD = 2;
    private static final Duration AT_TIP = Duration.ofMillis(20);

    /** A connection to an address that has vanished stays silent, so a silent one is replaced. A block that exists must arrive in this time. */
    private static final Duration SILENCE = Duration.ofMinutes(2);

    private static final Duration NEWEST_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration STEP = Duration.ofMillis(200);

    private final Supplier<Connection> connections;
    private final String channel;
    private final BooleanSupplier isCancelled;
    private final LongSupplier nanoTime;
    private @Nullable Call call;
    private long knownHeight;

    /**
     * @param connections opens a new connection each time, which also picks up renewed certificates
     * @param isCancelled ends a wait for the peer with a {@link CancellationException}
     */
    public DeliveredChain(Supplier<Connection> connections, String channel, BooleanSupplier isCancelled) {
        this(connections, channel, isCancelled, System::nanoTime);
    }

    DeliveredChain(
            Supplier<Connection> connections, String channel, BooleanSupplier isCancelled, LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.isCancelled = isCancelled;
        this.connections = connections;
        this.channel = channel;
    }

    @Override
    public Optional<Block> read(long number) throws IOException {
        if (call != null && call.next != number) {
            close();
        }
        if (call != null && nanoTime.getAsLong() - call.lastResponse > SILENCE.toNanos()) {
            close();
            // A frozen peer is as silent as an idle channel, but only an idle peer sends its newest block.
            knownHeight = height();
        }
        try {
            if (call == null) {
                call = new Call(connections.get(), channel, number);
            }
            return number < knownHeight ? Optional.of(await(call, SILENCE)) : call.poll(AT_TIP);
        } catch (CommandFailure e) {
            close();
            knownHeight = 0;
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Waits for a block that the peer is known to have. */
    public Block readExisting(long number) throws IOException {
        knownHeight = Math.max(knownHeight, number + 1);
        return read(number).orElseThrow(() -> new IOException("the peer no longer has block " + number));
    }

    @Override
    public long height() throws IOException {
        try (Connection connection = connections.get()) {
            Block newest = await(new Call(connection, channel, Call.NEWEST), NEWEST_TIMEOUT);
            knownHeight = newest.getHeader().getNumber() + 1;
            return knownHeight;
        } catch (CommandFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Waits for a block that the peer has. */
    private Block await(Call open, Duration timeout) throws InterruptedIOException {
        long deadline = nanoTime.getAsLong() + timeout.toNanos();
        while (nanoTime.getAsLong() - deadline < 0) {
            Optional<Block> block = open.poll(STEP);
            if (block.isPresent()) {
                return block.get();
            }
            if (isCancelled.getAsBoolean()) {
                throw new CancellationException();
            }
        }
        throw new CommandFailure("the peer has not sent " + open.wanted() + " within " + timeout.toSeconds() + " s");
    }

    @Override
    public void close() {
        if (call != null) {
            call.connection.close();
            call = null;
        }
    }

    private final class Call extends ClientCall.Listener<DeliverResponse> {
        /** In place of the first number, this asks for the newest block alone. */
        static final long NEWEST = -1;

        private final Connection connection;
        private final ClientCall<Envelope, DeliverResponse> call;

        /** Each entry gives a block, or throws the reason why the stream has ended. */
        private final BlockingQueue<Supplier<Block>> responses = new LinkedBlockingQueue<>();

        private long next;
        private long lastResponse = nanoTime.getAsLong();

        Call(Connection connection, String channel, long first) {
            this.connection = connection;
            this.next = first;
            this.call = connection.channel().newCall(DeliverGrpc.getDeliverMethod(), CallOptions.DEFAULT);
            SeekInfo.Builder seek = SeekInfo.newBuilder().setBehavior(SeekInfo.SeekBehavior.BLOCK_UNTIL_READY);
            if (first == NEWEST) {
                SeekPosition newest = SeekPosition.newBuilder()
                        .setNewest(SeekNewest.getDefaultInstance())
                        .build();
                seek.setStart(newest).setStop(newest).setBehavior(SeekInfo.SeekBehavior.FAIL_IF_NOT_READY);
            } else {
                seek.getStartBuilder().getSpecifiedBuilder().setNumber(first);
                seek.getStopBuilder().getSpecifiedBuilder().setNumber(Long.MAX_VALUE);
            }
            call.start(this, new Metadata());
            call.sendMessage(connection.envelope(
                    HeaderType.DELIVER_SEEK_INFO, channel, seek.build().toByteString()));
            call.halfClose();
            call.request(AHEAD);
        }

        @Override
        public void onMessage(DeliverResponse response) {
            responses.add(() -> {
                if (!response.hasBlock()) {
                    throw new CommandFailure(
                            "the request for " + wanted() + " was answered with " + response.getStatus());
                }
                return response.getBlock();
            });
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            responses.add(() -> {
                throw new CommandFailure(
                        status.isOk() ? "the peer has ended the stream" : connection.explain(status, "--peer"));
            });
        }

        String wanted() {
            return next == NEWEST ? "the newest block" : "block " + next;
        }

        Optional<Block> poll(Duration timeout) throws InterruptedIOException {
            Supplier<Block> response;
            try {
                response = responses.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for a block");
            }
            if (response == null) {
                return Optional.empty();
            }
            Block block = response.get();
            next++;
            lastResponse = nanoTime.getAsLong();
            call.request(1);
            return Optional.of(block);
        }
    }
}
