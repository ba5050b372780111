package dev.grapevine.gossipservice.orderer;

import com.google.protobuf.ByteString;
import dev.grapevine.base.GoDuration;
import dev.grapevine.base.large.LargeArrays;
import dev.grapevine.base.settings.ConnectionKeys;
import dev.grapevine.base.time.Alarm;
import dev.grapevine.base.time.Scheduler;
import dev.grapevine.comm.grpc.HealthCheck;
import dev.grapevine.comm.grpc.wire.Reasons;
import dev.grapevine.proto.MalformedMessageException;
import dev.grapevine.state.OrdererEndpoint;
import dev.grapevine.state.OrdererStream;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Envelope;

/** One Deliver stream and the connection under it. Commands come from the loop, gRPC's callbacks from Netty's threads. */
final class GrpcOrdererStream implements OrdererStream {

    /** gRPC refuses a message by its header, before it buffers any of it, and gives the limit and the size only in this text. */
    private static final Pattern TOO_LARGE = Pattern.compile("exceeds maximum size (\\d{1,10}): (\\d{1,10})");

    private final ManagedChannel channel;
    private final String service;
    private final OrdererEndpoint endpoint;
    private final Scheduler loop;
    private final Duration patience;
    private final Listener listener;
    private final DialListener dial;
    private final ClientCall<Envelope, ArrivedFrame> call;
    private final Alarm deadline;
    private final SignsOfLife life;
    private int completeMessages;
    private boolean connected;
    private boolean ended;

    /** @param patience how long the node may take to answer, when it is dialled and whenever it has been silent for as long */
    GrpcOrdererStream(
            ManagedChannel channel,
            MethodDescriptor<Envelope, ?> method,
            OrdererEndpoint endpoint,
            Scheduler loop,
            Duration patience,
            Listener listener,
            DialListener dial) {
        this.channel = channel;
        this.service = Objects.requireNonNull(method.getServiceName());
        this.endpoint = endpoint;
        this.loop = loop;
        this.listener = listener;
        this.dial = dial;
        this.deadline = new Alarm(loop);
        this.patience = patience;
        this.life = new SignsOfLife(
                channel,
                service,
                loop,
                patience,
                () -> end(endpoint + " did not respond within " + GoDuration.text(patience)));
        this.call = channel.newCall(
                method.toBuilder(method.getRequestMarshaller(), ArrivedFrame.MARSHALLER)
                        .build(),
                CallOptions.DEFAULT.withStreamTracerFactory(life));
    }

    void start(Envelope seek) {
        deadline.set(patience, () -> end(endpoint + " could not be reached within " + GoDuration.text(patience)));
        watchConnection();
        call.start(new Callbacks(), new Metadata());
        call.request(1);
        call.sendMessage(seek);
    }

    /** A connection that stands may be silent as long as the chain does not grow and the node is there. */
    private void watchConnection() {
        ConnectivityState state = channel.getState(false);
        if (state == ConnectivityState.READY) {
            onLoop(() -> {
                deadline.cancel();
                connected = true;
                dial.onConnected();
                life.start();
                confirmReached();
            });
        } else if (state != ConnectivityState.SHUTDOWN) {
            channel.notifyWhenStateChanged(state, this::watchConnection);
        }
    }

    /** A proxy accepts the connection also while its orderer is down, so only the response to a call counts. */
    private void confirmReached() {
        HealthCheck.sendUnlogged(
                channel,
                service,
                patience,
                status -> onLoop(() -> {
                    if (!HealthCheck.isResponse(status)) {
                        deadline.set(patience, this::confirmReached);
                    } else {
                        listener.onReached();
                    }
                }));
    }

    @Override
    public void request() {
        call.request(1);
    }

    @Override
    public boolean isArriving() {
        return !ended && life.begunMessages() > completeMessages && life.hasJustHeardBytes();
    }

    @Override
    public void cancel() {
        if (!ended) {
            ended = true;
            deadline.cancel();
            life.stop();
            call.cancel("no longer wanted", null);
            channel.shutdownNow();
        }
    }

    private void end(String reason) {
        cancel();
        if (!connected && life.begunMessages() == 0) {
            dial.onUnreachable(reason);
        }
        if (life.begunMessages() > completeMessages) {
            listener.onBrokenOff(reason);
        } else {
            listener.onClosed(reason);
        }
    }

    /** Runs an event of this stream, unless it has ended by then. */
    private void onLoop(Runnable event) {
        loop.execute(() -> {
            if (!ended) {
                event.run();
            }
        });
    }

    private void receive(ArrivedFrame frame) {
        ByteString response = null;
        try {
            response = ended ? null : frame.tryRead();
        } catch (IOException e) {
            end(endpoint + " sent a response that cannot be read: " + e.getMessage());
        }
        if (response == null && !ended) {
            new Alarm(loop).set(LargeArrays.RETRY, () -> receive(frame));
            return;
        }
        frame.close();
        if (response != null) {
            onFrame(response);
        }
    }

    private void closed(Status status) {
        Matcher tooLarge = TOO_LARGE.matcher(String.valueOf(status.getDescription()));
        String remedy = "";
        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED && tooLarge.find()) {
            if (Long.parseLong(tooLarge.group(1)) == LargeArrays.ofProcess().limit()) {
                listener.onTooLarge(Long.parseLong(tooLarge.group(2)));
            } else {
                remedy = "; raise " + ConnectionKeys.MAX_RECV_MSG_SIZE.name();
            }
        }
        end(endpoint + " closed the stream: " + Reasons.of(status) + remedy);
    }

    private void onFrame(ByteString response) {
        try {
            DeliverFrame frame = DeliverFrame.parse(response);
            if (frame instanceof DeliverFrame.OfBlock block) {
                listener.onBlock(block.bytes());
            } else if (frame instanceof DeliverFrame.OfStatus status) {
                listener.onStatus(status.status());
            }
        } catch (MalformedMessageException e) {
            end(endpoint + " sent " + e.getMessage());
        }
    }

    private final class Callbacks extends ClientCall.Listener<ArrivedFrame> {
        @Override
        public void onMessage(ArrivedFrame response) {
            loop.execute(() -> {
                completeMessages++;
                receive(response);
            });
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            onLoop(() -> closed(status));
        }
    }
}
