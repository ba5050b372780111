package dev.grapevine.comm.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import dev.grapevine.comm.grpc.request.ServicePlaces;
import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Charge;
import dev.grapevine.proto.memory.Quota;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.hyperledger.fabric.protos.orderer.AtomicBroadcastGrpc;
import org.jspecify.annotations.Nullable;

/**
 * Tells the {@link Admission} which requests are being served, and refuses those of a service beyond so many at once, as {@code
 * peer.limits.concurrency.*} demands. A call counts from its first complete request until the service has closed it: who sends no more than
 * a beginning, or does not read the answer, takes nobody's place. Gossip's calls are served when the peer has proven who it is.
 */
final class ServiceLimit implements ServerInterceptor {
    /** Bytes that gRPC takes of an answer before it says that the client reads none. */
    private static final int UNREAD = 32 << 10;

    /** Requests up to this size are bounded by the concurrency limits alone, so that large requests cannot keep them out. */
    private static final int FREE = 8 << 10;

    private final int limit;
    private final ServicePlaces places;
    private final Function<Object, Optional<String>> groups;
    private final Quota served;

    /** @param limit at least 1 */
    ServiceLimit(int limit, Function<Object, Optional<String>> groups) {
        this(limit, groups, Quota.separate(Account.SERVED_REQUESTS, Long.MAX_VALUE >> 8));
    }

    /** Also limits the bytes of the requests that are being served. */
    ServiceLimit(int limit, Quota served) {
        this(limit, request -> Optional.empty(), served);
    }

    private ServiceLimit(int limit, Function<Object, Optional<String>> groups, Quota served) {
        this.served = served;
        this.limit = limit;
        this.places = new ServicePlaces(limit);
        this.groups = groups;
    }

    private static int sizeOf(Object message) {
        if (message instanceof ByteString bytes) {
            return bytes.size();
        }
        return message instanceof MessageLite known ? known.getSerializedSize() : 0;
    }

    private enum Place {
        NONE,
        TAKEN,
        REFUSED,
        LEFT
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        if (GossipMethods.SERVICE.equals(call.getMethodDescriptor().getServiceName())) {
            return next.startCall(call, headers);
        }
        Limited<Q, A> limited = new Limited<>(call, InboundCall.of(call, headers));
        return limited.from(next.startCall(limited, headers));
    }

    /** One call, as the service sees it. */
    private final class Limited<Q, A> extends SimpleForwardingServerCall<Q, A> {
        private final @Nullable InboundCall request;
        private final AtomicReference<Place> place = new AtomicReference<>(Place.NONE);
        private final Charge charge = served.open();
        private @Nullable String group;

        Limited(ServerCall<Q, A> call, @Nullable InboundCall request) {
            super(call);
            this.request = request;
        }

        /** A request is complete; false if it is not to be served. */
        private boolean enter(@Nullable Q message) {
            if (place.get() == Place.NONE) {
                group = Optional.ofNullable(message).flatMap(groups).orElse(null);
                if (places.take(getMethodDescriptor().getFullMethodName(), group)) {
                    place.set(Place.TAKEN);
                } else {
                    refuse("too many requests for /" + getMethodDescriptor().getServiceName()
                            + ", exceeding concurrency limit (" + limit + ")");
                }
            }
            if (place.get() == Place.TAKEN && request != null) {
                if (isBroadcast() || chargeFor(request.arrived())) {
                    request.serve();
                } else {
                    leave();
                    refuse("too many large requests: the requests being served may take " + served.limit()
                            + " bytes together, which is an eighth of the heap, and less under load; try again");
                }
            }
            return place.get() != Place.REFUSED;
        }

        /** A call may keep its request while it waits for a chaincode or a block. A stream is charged for its largest request. */
        private boolean chargeFor(long size) {
            long more = size - charge.bytes();
            return size <= FREE || more <= 0 || charge.tryAdd(more);
        }

        /** An orderer passes each message on, and its streams stay open when they hold none. */
        private boolean isBroadcast() {
            return AtomicBroadcastGrpc.SERVICE_NAME.equals(getMethodDescriptor().getServiceName());
        }

        private void refuse(String why) {
            place.set(Place.REFUSED);
            if (request != null) {
                // A call that ends with a charged request loses its last task, and would stay until its deadline.
                request.unload(request.arrived(), false);
            }
            super.close(Status.RESOURCE_EXHAUSTED.withDescription(why), new Metadata());
        }

        private void leave() {
            if (place.compareAndSet(Place.TAKEN, Place.LEFT)) {
                places.release(group);
                charge.close();
                if (request != null) {
                    request.answered();
                }
            }
        }

        @Override
        public void sendMessage(A message) {
            super.sendMessage(message);
            if (request != null && !isReady()) {
                request.unread(UNREAD + sizeOf(message));
                taken();
            }
        }

        /** Whatever the client has not read of the answer is little. */
        private void taken() {
            if (request != null && isReady()) {
                request.read();
            }
        }

        @Override
        public void close(Status status, Metadata trailers) {
            leave();
            super.close(status, trailers);
        }

        /** Passes the events of a call on to its service; a call that sends one request is passed on only once nothing follows it. */
        ServerCall.Listener<Q> from(ServerCall.Listener<Q> service) {
            boolean single = getMethodDescriptor().getType().clientSendsOneMessage();
            return new SimpleForwardingServerCallListener<>(service) {
                /** The service would keep a refused request, uncharged, until a thread has closed the call. */
                private @Nullable Q withheld;

                private boolean hasMessage;

                @Override
                public void onMessage(Q message) {
                    if (single && !hasMessage) {
                        hasMessage = true;
                        withheld = message;
                    } else if (single || enter(message)) {
                        passWithheld();
                        super.onMessage(message);
                    }
                }

                private void passWithheld() {
                    Q message = withheld;
                    withheld = null;
                    if (message != null) {
                        super.onMessage(message);
                    }
                }

                @Override
                public void onReady() {
                    taken();
                    super.onReady();
                }

                @Override
                public void onHalfClose() {
                    if (single ? enter(withheld) : place.get() != Place.REFUSED) {
                        passWithheld();
                        super.onHalfClose();
                    }
                    withheld = null;
                }

                @Override
                public void onComplete() {
                    leave();
                    super.onComplete();
                }

                @Override
                public void onCancel() {
                    leave();
                    super.onCancel();
                }
            };
        }
    }
}
