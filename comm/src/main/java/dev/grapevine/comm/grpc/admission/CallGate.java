package dev.grapevine.comm.grpc.admission;

import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.comm.grpc.response.Reservation;
import dev.grapevine.comm.grpc.wire.FrameMarshaller;
import io.grpc.Context;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.jspecify.annotations.Nullable;

/**
 * Admits or refuses each call of a service once, on the network thread, when its first request is complete. The service learns only of admitted
 * calls, on its own threads. A call keeps its place until the service has closed it or has been told of its end. A client that sends only a
 * beginning, or does not read its response, therefore takes nobody's place.
 */
final class CallGate implements ServerInterceptor {
    /** Bytes that gRPC takes of a response before it says that the client reads none. */
    private static final int UNREAD = 32 << 10;

    static final Status NO_MEMORY =
            Status.RESOURCE_EXHAUSTED.withDescription("too many large requests: " + CallCharge.NO_ROOM);

    private final int limit;
    private final ServicePlaces places;
    private final Function<Object, Optional<String>> groups;

    CallGate(int limit, Function<Object, Optional<String>> groups) {
        this.limit = limit;
        this.places = new ServicePlaces(limit);
        this.groups = groups;
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> service) {
        return new Events<>(
                new Admitted<>(call, InboundCall.of(call)), admitted -> service.startCall(admitted, headers));
    }

    /** One call, as its service sees it. */
    private static final class Admitted<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final InboundCall request;
        private final AtomicBoolean hasAsked = new AtomicBoolean();
        private final AtomicReference<@Nullable Runnable> place = new AtomicReference<>();

        Admitted(ServerCall<Q, A> call, InboundCall request) {
            super(call);
            this.request = request;
            // gRPC would not report a second request otherwise.
            call.request(isSingle() ? 2 : 1);
            if (getMethodDescriptor().getType() == MethodDescriptor.MethodType.UNARY) {
                request.expectOneRequest(Context.current().getDeadline());
            }
        }

        boolean isSingle() {
            return getMethodDescriptor().getType().clientSendsOneMessage();
        }

        /** The gate has asked for the first message already. */
        @Override
        public void request(int messages) {
            int more = hasAsked.getAndSet(true) ? messages : messages - 1;
            if (more > 0 && !isSingle()) {
                super.request(more);
            }
        }

        @Override
        public void sendMessage(A message) {
            request.connection().keep();
            super.sendMessage(message);
            if (!isReady()) {
                int size = message instanceof MessageLite known ? known.getSerializedSize() : 0;
                request.unread(UNREAD + (message instanceof ByteString bytes ? bytes.size() : size));
                noteReading();
            }
        }

        void noteReading() {
            if (isReady()) {
                request.read();
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            leave();
            super.close(status, trailers);
        }

        void leave() {
            Runnable release = place.getAndSet(null);
            if (release != null) {
                release.run();
                request.answered();
            }
        }
    }

    /** Receives gRPC's events on the network thread, and passes them on once the call is admitted. */
    private final class Events<Q, A> extends ServerCall.Listener<Q> {
        private final Admitted<Q, A> call;
        private final Function<ServerCall<Q, A>, ServerCall.Listener<Q>> start;
        private ServerCall.Listener<Q> service = new ServerCall.Listener<>() {};
        private @Nullable Executor inTurn;
        private @Nullable Q first;
        private boolean isRefused;

        Events(Admitted<Q, A> call, Function<ServerCall<Q, A>, ServerCall.Listener<Q>> start) {
            this.call = call;
            this.start = start;
        }

        @Override
        public void onMessage(Q message) {
            if (inTurn != null) {
                passLater(message);
            } else if (first != null) {
                refuse(Status.INTERNAL.withDescription("Too many requests"));
            } else if (!isRefused) {
                first = call.request
                        .takeOffered()
                        .map(FrameMarshaller.INSTANCE::stream)
                        .map(call.getMethodDescriptor()::parseRequest)
                        .orElse(message);
                if (!call.isSingle()) {
                    admit(false);
                }
            }
        }

        private void passLater(Q message) {
            if (charge()) {
                pass(() -> service.onMessage(message));
            } else {
                call.request.reset(NO_MEMORY);
            }
        }

        @Override
        public void onHalfClose() {
            if (inTurn != null) {
                pass(() -> service.onHalfClose());
            } else if (!isRefused) {
                admit(true);
            }
        }

        private void admit(boolean isHalfClosed) {
            Q message = first;
            first = null;
            if (call.request.isOver()) {
                // It has been evicted, and its reset is on the way.
                isRefused = true;
                return;
            }
            MethodDescriptor<Q, A> method = call.getMethodDescriptor();
            String group = Optional.ofNullable(message).flatMap(groups).orElse(null);
            if (!places.take(method.getFullMethodName(), group)) {
                refuse(Status.RESOURCE_EXHAUSTED.withDescription("too many requests for /" + method.getServiceName()
                        + ", exceeding concurrency limit (" + limit + ")"));
                return;
            }
            Runnable hold = call.request.charge.hold();
            call.place.set(() -> {
                places.release(group);
                hold.run();
            });
            if (!charge()) {
                refuse(NO_MEMORY);
                return;
            }
            inTurn = Context.current()
                    .withValues(Reservation.OF_CALL, call.request.reservation, CallCharge.OF_CALL, call.request.charge)
                    .fixedContextExecutor(MoreExecutors.newSequentialExecutor(call.request.threads));
            pass(() -> begin(message, isHalfClosed));
        }

        private void begin(@Nullable Q message, boolean isHalfClosed) {
            if (Context.current().isCancelled()) {
                return;
            }
            service = start.apply(call);
            if (call.isReady()) {
                service.onReady();
            }
            if (message != null) {
                service.onMessage(message);
            }
            if (isHalfClosed) {
                service.onHalfClose();
            }
        }

        /** A stream is charged for its largest request. An orderer passes each message on, and its streams stay open when they hold none. */
        private boolean charge() {
            boolean hasRoom = AtomicBroadcastGrpc.SERVICE_NAME.equals(
                            call.getMethodDescriptor().getServiceName())
                    || call.request.charge.tryHoldRequest(call.request.arrived());
            if (hasRoom) {
                call.request.admit();
            }
            return hasRoom;
        }

        private void refuse(Status status) {
            isRefused = true;
            first = null;
            if (ProposalRefusal.replaces(call.getMethodDescriptor().getFullMethodName(), status)) {
                call.request.reset(status);
                call.leave();
            } else {
                call.request.answered();
                call.close(status, new Metadata());
            }
        }

        /** Runs an event on the service's threads, if the call was admitted. */
        private void pass(Runnable event) {
            try {
                if (inTurn != null) {
                    inTurn.execute(() -> run(event));
                }
            } catch (RejectedExecutionException stopping) {
                call.leave();
                call.request.reset(Admission.STOPPING);
            }
        }

        private void run(Runnable event) {
            try {
                event.run();
            } catch (RuntimeException | Error failure) {
                if (call.place.get() != null) {
                    call.close(Status.UNKNOWN.withDescription("Application error processing RPC"), new Metadata());
                }
                throw failure;
            }
        }

        @Override
        public void onReady() {
            call.noteReading();
            pass(() -> service.onReady());
        }

        @Override
        public void onComplete() {
            pass(() -> {
                // gRPC closes a call by itself after a failure of its own.
                call.leave();
                service.onComplete();
            });
        }

        @Override
        public void onCancel() {
            pass(() -> {
                call.leave();
                service.onCancel();
            });
        }
    }
}
