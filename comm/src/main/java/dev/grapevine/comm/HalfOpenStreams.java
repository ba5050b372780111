package dev.grapevine.comm;

import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.metrics.RejectionLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Inbound streams whose peers have not proven their identity yet. Their number is bounded; at the bound a stream of the host with the most
 * streams gives way, so that a newcomer has a chance to prove itself.
 */
final class HalfOpenStreams {
    private final Handshake.Terms terms;
    private final RejectionLog rejections;
    private final Consumer<AuthenticatedStream> probed;
    private final Consumer<AuthenticatedStream> established;
    private final Map<FrameStream, HalfOpen> open = new LinkedHashMap<>();

    private record HalfOpen(String host, String connection, Handshake handshake) {}

    /**
     * @param probed ends every stream whose peer only wanted to know who we are
     * @param established takes over every stream whose peer wants a link
     */
    HalfOpenStreams(
            Handshake.Terms terms,
            RejectionLog rejections,
            Consumer<AuthenticatedStream> probed,
            Consumer<AuthenticatedStream> established) {
        this.terms = terms;
        this.rejections = rejections;
        this.probed = probed;
        this.established = established;
    }

    void accept(FrameStream stream) {
        makeRoom();
        String connection = stream.remoteAddress();
        Handshake handshake = Handshake.begin(terms, stream, false, terms.timeout(), verdict -> {
            open.remove(stream);
            settle(stream, verdict);
        });
        open.put(stream, new HalfOpen(FairShare.hostOf(connection), connection, handshake));
    }

    /**
     * Silent streams and streams that wait for our examination have a limit each, so that silent streams push out no peer that has
     * introduced itself. Of the waiting streams the newest gives way, since the oldest is examined next.
     */
    private void makeRoom() {
        Map<Boolean, List<HalfOpen>> byTurn = open.values().stream()
                .collect(Collectors.partitioningBy(stream -> stream.handshake().hasHeard()));
        List<HalfOpen> introduced = new ArrayList<>(byTurn.getOrDefault(true, List.of()));
        Collections.reverse(introduced);
        keepLimit(introduced);
        keepLimit(byTurn.getOrDefault(false, List.of()));
    }

    /** An honest peer has one stream in the handshake on its connection. */
    private void keepLimit(List<HalfOpen> streams) {
        if (streams.size() < CommLimits.HALF_OPEN) {
            return;
        }
        Map<String, Long> ofConnection =
                streams.stream().collect(Collectors.groupingBy(HalfOpen::connection, Collectors.counting()));
        FairShare.greediest(streams, HalfOpen::host, stream -> ofConnection.getOrDefault(stream.connection(), 1L))
                .ifPresent(stream -> stream.handshake()
                        .fail("too-many-half-open", CommLimits.HALF_OPEN + " other streams are in the handshake"));
    }

    private void settle(FrameStream stream, Verdict<AuthenticatedStream> verdict) {
        if (!verdict.isAccepted()) {
            rejections.report(stream.remoteAddress(), verdict.rejection());
        } else if (verdict.value().probe()) {
            probed.accept(verdict.value());
        } else {
            established.accept(verdict.value());
        }
    }
}
