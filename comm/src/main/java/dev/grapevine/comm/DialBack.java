package dev.grapevine.comm;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.Rejection;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.Extension;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Tells members whether they can be reached at the addresses that they advertise, which no member can find out alone. A member could name
 * foreign addresses, to have them dialled or to learn what listens there. So the attempts count like those for any {@linkplain
 * ClaimedAddresses claimed address}, and only members of our own organisation learn why an attempt has failed.
 */
final class DialBack {
    /** The addresses that a peer advertises: one for its organisation, and one for all. */
    private static final int MAX_ADDRESSES = 2;

    private static final int MAX_AT_A_TIME = 16;

    private final MspId organisation;
    private final Scheduler scheduler;
    private final BiConsumer<RemotePeer, Consumer<Verdict<ConnectionInfo>>> dial;
    private int running;

    /**
     * @param organisation our own
     * @param dial finds out whether a peer is at an address, if it may be tried now
     */
    DialBack(MspId organisation, Scheduler scheduler, BiConsumer<RemotePeer, Consumer<Verdict<ConnectionInfo>>> dial) {
        this.organisation = organisation;
        this.scheduler = scheduler;
        this.dial = dial;
    }

    /** Dials a peer that has probed us, if it wants that, and ends its stream. */
    void serve(AuthenticatedStream probe) {
        List<String> addresses = probe.dialBack();
        if (addresses.isEmpty() || addresses.size() > MAX_ADDRESSES || running >= MAX_AT_A_TIME) {
            probe.stream().close();
            return;
        }
        running++;
        probe.stream().authenticated();
        dialNext(probe, new ArrayList<>());
    }

    private void dialNext(AuthenticatedStream probe, List<String> faults) {
        List<String> addresses = probe.dialBack();
        if (faults.size() == addresses.size()) {
            running--;
            answer(probe.stream(), faults);
            return;
        }
        dial.accept(
                new RemotePeer(addresses.get(faults.size()), probe.connection().pkiId()), found -> {
                    faults.add(found.isAccepted() ? "" : fault(probe, found.rejection()));
                    dialNext(probe, faults);
                });
    }

    private String fault(AuthenticatedStream probe, Rejection why) {
        return probe.connection().mspId().equals(organisation)
                ? why.detail()
                : "the peer was not found at that address";
    }

    private void answer(FrameStream stream, List<String> faults) {
        stream.send(Extensions.message(Extension.newBuilder()
                        .setDialBack(dev.grapevine.proto.extension.DialBack.newBuilder()
                                .addAllFault(faults)
                                .setTime(scheduler.wallTime().toEpochMilli()))
                        .build())
                .wire());
        stream.close();
    }
}
