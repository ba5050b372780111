package dev.grapevine.comm.grpc;

import com.google.common.net.InetAddresses;
import dev.grapevine.proto.Endpoint;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.ProxiedSocketAddress;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses of a host, whatever its name: gRPC's own resolver takes only names that Java's {@link URI} calls one,
 * and fails with an exception when the connection is made.
 */
final class HostResolver extends NameResolver {
    interface Lookup {
        InetAddress[] find(String host) throws UnknownHostException;
    }

    private final Endpoint endpoint;
    private final Lookup lookup;
    private final Args args;
    private @Nullable Listener2 listener;
    private boolean resolving;

    private HostResolver(Endpoint endpoint, Lookup lookup, Args args) {
        this.endpoint = endpoint;
        this.lookup = lookup;
        this.args = args;
    }

    @Override
    public String getServiceAuthority() {
        return endpoint.toString();
    }

    @Override
    public void start(Listener2 newListener) {
        listener = newListener;
        refresh();
    }

    @Override
    public void refresh() {
        if (!resolving) {
            resolving = true;
            args.getOffloadExecutor().execute(() -> {
                ResolutionResult result = ResolutionResult.newBuilder()
                        .setAddressesOrError(resolve())
                        .build();
                args.getSynchronizationContext().execute(() -> tell(result));
            });
        }
    }

    private void tell(ResolutionResult result) {
        resolving = false;
        if (listener != null) {
            listener.onResult2(result);
        }
    }

    private StatusOr<List<EquivalentAddressGroup>> resolve() {
        try {
            ProxiedSocketAddress proxied = args.getProxyDetector()
                    .proxyFor(InetSocketAddress.createUnresolved(endpoint.host(), endpoint.port()));
            return StatusOr.fromValue(
                    proxied == null
                            ? Stream.of(lookup.find(endpoint.host()))
                                    .flatMap(HostResolver::dialled)
                                    .map(address -> new InetSocketAddress(address, endpoint.port()))
                                    .map(EquivalentAddressGroup::new)
                                    .toList()
                            : List.of(new EquivalentAddressGroup(proxied)));
        } catch (UnknownHostException e) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("unknown host " + endpoint.host())
                    .withCause(e));
        } catch (IOException | RuntimeException e) {
            return StatusOr.fromStatus(Status.UNAVAILABLE
                    .withDescription("cannot look up " + endpoint.host())
                    .withCause(e));
        }
    }

    /** Go dials this machine for an address of zeros. For {@code ::} it tries IPv4 as well. */
    private static Stream<InetAddress> dialled(InetAddress address) {
        if (!address.isAnyLocalAddress()) {
            return Stream.of(address);
        }
        return (address instanceof Inet4Address ? Stream.of("127.0.0.1") : Stream.of("::1", "127.0.0.1"))
                .map(InetAddresses::forString);
    }

    @Override
    public void shutdown() {
        listener = null;
    }

    static final class Provider extends NameResolverProvider {
        private static final String SCHEME = "grapevine-host";

        private final Lookup lookup;
        private final int priority;

        /** @param priority from 0, with which targets that name no scheme stay with gRPC's own, to 10 */
        Provider(Lookup lookup, int priority) {
            this.lookup = lookup;
            this.priority = priority;
        }

        static String target(Endpoint endpoint) {
            try {
                return new URI(SCHEME, "", "/" + endpoint, null).toASCIIString();
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException(endpoint + " cannot be dialled", e);
            }
        }

        @Override
        public NameResolver newNameResolver(URI target, Args args) {
            return new HostResolver(
                    Endpoint.parse(target.getPath().substring(1)).value(), lookup, args);
        }

        @Override
        public String getDefaultScheme() {
            return SCHEME;
        }

        @Override
        protected boolean isAvailable() {
            return true;
        }

        @Override
        protected int priority() {
            return priority;
        }
    }
}
