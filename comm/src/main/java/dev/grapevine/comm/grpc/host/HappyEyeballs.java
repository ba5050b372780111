package dev.grapevine.comm.grpc.host;

import io.grpc.ConnectivityState;
import io.grpc.ConnectivityStateInfo;
import io.grpc.EquivalentAddressGroup;
import io.grpc.LoadBalancer;
import io.grpc.LoadBalancerProvider;
import io.grpc.Status;
import io.grpc.SynchronizationContext.ScheduledHandle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects to the first address of a host that answers (RFC 8305): while none has, the next one is tried after a quarter of a second, or as soon as the one
 * before it has failed. gRPC's own policy waits for the time-out of each address, unless a system property changes that for every channel of the process.
 */
public final class HappyEyeballs extends LoadBalancer {
    private static final long ATTEMPT_DELAY_MILLIS = 250;
    private static final long RESOLVE_AGAIN_MILLIS = 1000;

    private final Helper helper;
    private List<EquivalentAddressGroup> addresses = List.of();
    /** To the first addresses, in their order, or the one that is connected. After a failure each tries again by itself, ever more rarely. */
    private final List<Subchannel> attempts = new ArrayList<>();

    private final Map<Subchannel, Status> failed = new HashMap<>();
    private @Nullable Subchannel connected;
    private @Nullable ScheduledHandle next;
    private boolean hasDroppedName;

    private HappyEyeballs(Helper helper) {
        this.helper = helper;
    }

    @Override
    public Status acceptResolvedAddresses(ResolvedAddresses resolved) {
        Status failure = resolved.getAttributes().get(HostResolver.FAILURE);
        if (failure != null) {
            handleNameResolutionError(failure);
            return failure;
        }
        if (isConnecting()) {
            addAddresses(resolved.getAddresses());
            return Status.OK;
        }
        boolean first = addresses.isEmpty();
        boolean changed = !Set.copyOf(addresses).equals(Set.copyOf(resolved.getAddresses()));
        addresses = resolved.getAddresses();
        if (first || (changed && connected == null && !attempts.isEmpty())) {
            closeAllBut(null);
            requestConnection();
        }
        return Status.OK;
    }

    private boolean isConnecting() {
        return connected == null && failed.size() < attempts.size();
    }

    /** Running attempts continue, because a name server may return other addresses each time. */
    private void addAddresses(List<EquivalentAddressGroup> found) {
        boolean allTried = attempts.size() == addresses.size();
        addresses = Stream.concat(addresses.stream(), found.stream()).distinct().toList();
        if (allTried && attempts.size() < addresses.size()) {
            tryNext();
        }
    }

    /** A host that stays silent may have moved, which must be noticed before the dial times out. */
    private void resolveAgain() {
        if (isConnecting()) {
            schedule(this::resolveAgain, RESOLVE_AGAIN_MILLIS);
            helper.refreshNameResolution();
        }
    }

    private void schedule(Runnable step, long millis) {
        next = helper.getSynchronizationContext()
                .schedule(step, millis, TimeUnit.MILLISECONDS, helper.getScheduledExecutorService());
    }

    @Override
    public void handleNameResolutionError(Status error) {
        if (connected == null && !isConnecting()) {
            closeAllBut(null);
            addresses = List.of();
            tell(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(error));
        }
    }

    @Override
    public void requestConnection() {
        if (attempts.isEmpty() && !addresses.isEmpty()) {
            tell(ConnectivityState.CONNECTING, PickResult.withNoResult());
            tryNext();
        }
    }

    private void tryNext() {
        stopWaiting();
        Subchannel attempt = helper.createSubchannel(CreateSubchannelArgs.newBuilder()
                .setAddresses(addresses.get(attempts.size()))
                .build());
        attempts.add(attempt);
        attempt.start(state -> changed(attempt, state));
        attempt.requestConnection();
        if (attempts.size() < addresses.size()) {
            schedule(this::tryNext, ATTEMPT_DELAY_MILLIS);
        } else {
            schedule(this::resolveAgain, RESOLVE_AGAIN_MILLIS);
        }
    }

    private void changed(Subchannel attempt, ConnectivityStateInfo state) {
        if (!attempts.contains(attempt)) {
            return;
        }
        switch (state.getState()) {
            case READY -> {
                connected = attempt;
                closeAllBut(attempt);
                tell(ConnectivityState.READY, PickResult.withSubchannel(attempt));
            }
            case TRANSIENT_FAILURE -> failed(attempt, state.getStatus());
            case IDLE -> idle(attempt);
            case CONNECTING, SHUTDOWN -> {
                // The one began here, and the other ends here.
            }
        }
    }

    private void failed(Subchannel attempt, Status why) {
        failed.put(attempt, why);
        if (attempts.size() < addresses.size()) {
            tryNext();
        } else if (failed.size() == attempts.size()) {
            allFailed(ProxyFaults.explain(mostTelling(why), addresses.get(0)));
        }
    }

    private void allFailed(Status why) {
        if (ServerNames.noteFailure(helper.getAuthority(), why) && !hasDroppedName) {
            hasDroppedName = true;
            closeAllBut(null);
            requestConnection();
        } else {
            tell(ConnectivityState.TRANSIENT_FAILURE, PickResult.withError(why));
            helper.refreshNameResolution();
        }
    }

    /** A server that accepted the connection and then failed, as in the TLS handshake, says more than an address at which nobody listens. */
    private Status mostTelling(Status last) {
        return attempts.stream()
                .map(attempt -> failed.getOrDefault(attempt, last))
                .filter(status -> !DialFaults.isUnreachable(status.getCause()))
                .findFirst()
                .orElse(last);
    }

    @SuppressWarnings("ReferenceEquality")
    private void idle(Subchannel attempt) {
        if (attempt == connected) {
            connected = null;
            closeAllBut(null);
            helper.updateBalancingState(ConnectivityState.IDLE, new ConnectingPicker());
            helper.refreshNameResolution();
        } else {
            attempt.requestConnection();
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private void closeAllBut(@Nullable Subchannel kept) {
        stopWaiting();
        failed.clear();
        List<Subchannel> others =
                attempts.stream().filter(attempt -> attempt != kept).toList();
        attempts.removeAll(others);
        others.forEach(Subchannel::shutdown);
    }

    private void stopWaiting() {
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    private void tell(ConnectivityState state, PickResult result) {
        helper.updateBalancingState(state, new FixedResultPicker(result));
    }

    @Override
    public void shutdown() {
        closeAllBut(null);
    }

    /** Has calls wait for the connection that the first of them asks for. */
    private final class ConnectingPicker extends SubchannelPicker {
        @Override
        public PickResult pickSubchannel(PickSubchannelArgs call) {
            helper.getSynchronizationContext().execute(HappyEyeballs.this::requestConnection);
            return PickResult.withNoResult();
        }
    }

    public static final class Provider extends LoadBalancerProvider {
        public static final String POLICY = "grapevine_happy_eyeballs";

        @Override
        public LoadBalancer newLoadBalancer(Helper helper) {
            return new HappyEyeballs(helper);
        }

        @Override
        public String getPolicyName() {
            return POLICY;
        }

        @Override
        public boolean isAvailable() {
            return true;
        }

        @Override
        public int getPriority() {
            return 5;
        }
    }
}
