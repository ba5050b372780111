package dev.grapevine.comm.grpc.host;

import com.google.common.net.InetAddresses;
import dev.grapevine.proto.Endpoint;
import io.grpc.Attributes;
import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses of a host, whatever its name: gRPC's own resolver takes only names that Java's {@link URI} calls one,
 * and fails with an exception when the connection is made. If the {@link ProxyRule} names a proxy, the addresses are those of the proxy. gRPC's
 * {@code ProxyDetector}, which follows the JVM's settings, is never asked.
 */
public final class HostResolver extends NameResolver {
    /** Why a result has no addresses. gRPC would log an error result as a warning with a stack trace, at every dial. */
    static final Attributes.Key<Status> FAILURE = Attributes.Key.create("failure of the lookup");

    private static final long FRESH_LOOKUP_MILLIS = 500;
    /** Any member may claim a host, and its name becomes part of the request to the proxy. */
    private static final Pattern PLAIN_HOST = Pattern.compile("[\\w.-]+|[\\p{XDigit}:.]+");

    public interface Lookup {
        InetAddress[] find(String host) throws UnknownHostException;
    }

    private final Endpoint endpoint;
    private final Optional<ProxyUrl> proxy;
    /** The proxy if there is one, and otherwise the endpoint. */
    private final Endpoint firstHop;

    private final Lookup lookup;
    private final Args args;
    private @Nullable Listener2 listener;
    private boolean resolving;

    private HostResolver(Endpoint endpoint, Optional<ProxyUrl> proxy, Lookup lookup, Args args) {
        this.endpoint = endpoint;
        this.proxy = proxy;
        this.firstHop = proxy.flatMap(ProxyUrl::address).orElse(endpoint);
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
            CompletableFuture<Void> unused = lookUp(firstHop.host())
                    .thenAcceptBoth(currentAddresses(), (cached, current) -> {
                        ResolutionResult result = result(merge(cached, current));
                        args.getSynchronizationContext().execute(() -> tell(result));
                    });
        }
    }

    private CompletableFuture<StatusOr<List<EquivalentAddressGroup>>> lookUp(String spelling) {
        return CompletableFuture.supplyAsync(() -> resolve(spelling), args.getOffloadExecutor());
    }

    /** Looks past the JVM's cache. A name server that is down delays a dial only briefly, because the cached addresses may still work. */
    private CompletableFuture<List<EquivalentAddressGroup>> currentAddresses() {
        List<EquivalentAddressGroup> none = List.of();
        return FreshSpelling.of(firstHop.host(), System.nanoTime())
                .map(spelling -> lookUp(spelling)
                        .thenApply(found -> found.hasValue() ? found.getValue() : none)
                        .completeOnTimeout(none, FRESH_LOOKUP_MILLIS, TimeUnit.MILLISECONDS))
                .orElseGet(() -> CompletableFuture.completedFuture(none));
    }

    /** The addresses of the configured spelling come first, since some C libraries match only that spelling in the hosts file. */
    private static StatusOr<List<EquivalentAddressGroup>> merge(
            StatusOr<List<EquivalentAddressGroup>> cached, List<EquivalentAddressGroup> current) {
        if (!cached.hasValue()) {
            return current.isEmpty() ? cached : StatusOr.fromValue(current);
        }
        return StatusOr.fromValue(Stream.concat(cached.getValue().stream(), current.stream())
                .distinct()
                .toList());
    }

    private static ResolutionResult result(StatusOr<List<EquivalentAddressGroup>> found) {
        return found.hasValue()
                ? ResolutionResult.newBuilder().setAddressesOrError(found).build()
                : ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(List.of()))
                        .setAttributes(Attributes.newBuilder()
                                .set(FAILURE, found.getStatus())
                                .build())
                        .build();
    }

    private void tell(ResolutionResult result) {
        resolving = false;
        if (listener != null) {
            listener.onResult2(result);
        }
    }

    private StatusOr<List<EquivalentAddressGroup>> resolve(String spelling) {
        if (proxy.isPresent() && proxy.get().address().isEmpty()) {
            return StatusOr.fromStatus(ProxyFaults.of(ProxyFaults.NO_ADDRESS));
        }
        if (proxy.isPresent() && !PLAIN_HOST.matcher(endpoint.host()).matches()) {
            return StatusOr.fromStatus(ProxyFaults.of(
                    "the host " + endpoint.host() + " cannot be named to " + ProxyFaults.name(firstHop)));
        }
        try {
            return StatusOr.fromValue(Stream.of(lookup.find(spelling))
                    .flatMap(HostResolver::dialled)
                    .map(address -> toTarget(new InetSocketAddress(address, firstHop.port())))
                    .toList());
        } catch (UnknownHostException e) {
            return failure("unknown host ", e);
        } catch (RuntimeException e) {
            return failure("cannot look up ", e);
        }
    }

    private EquivalentAddressGroup toTarget(InetSocketAddress address) {
        return proxy.map(url -> new EquivalentAddressGroup(
                        url.tunnel(address, endpoint),
                        Attributes.newBuilder()
                                .set(ProxyFaults.TUNNEL, new ProxyFaults.Tunnel(firstHop, endpoint))
                                .build()))
                .orElseGet(() -> new EquivalentAddressGroup(address));
    }

    private StatusOr<List<EquivalentAddressGroup>> failure(String words, Exception cause) {
        String description = words + firstHop.host();
        return StatusOr.fromStatus(
                proxy.isPresent()
                        ? ProxyFaults.of(description + " for " + ProxyFaults.name(firstHop))
                        : Status.UNAVAILABLE.withDescription(description).withCause(cause));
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

    public static final class Provider extends NameResolverProvider {
        private static final String SCHEME = "grapevine-host";

        private final Lookup lookup;
        private final ProxyRule proxies;
        private final int priority;

        /** Uses no proxy. */
        public Provider(Lookup lookup, int priority) {
            this(lookup, new ProxyRule(Map.of()), priority);
        }

        /** @param priority from 0, with which targets that name no scheme stay with gRPC's own, to 10 */
        public Provider(Lookup lookup, ProxyRule proxies, int priority) {
            this.lookup = lookup;
            this.proxies = proxies;
            this.priority = priority;
        }

        public static String target(Endpoint endpoint) {
            try {
                return new URI(SCHEME, "", "/" + endpoint, null).toASCIIString();
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException(endpoint + " cannot be dialled", e);
            }
        }

        @Override
        public NameResolver newNameResolver(URI target, Args args) {
            Endpoint endpoint = Endpoint.parse(target.getPath().substring(1)).value();
            return new HostResolver(endpoint, proxies.proxyFor(endpoint), lookup, args);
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
