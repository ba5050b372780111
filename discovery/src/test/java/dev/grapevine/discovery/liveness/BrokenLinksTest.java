package dev.grapevine.discovery.liveness;

import static dev.grapevine.discovery.liveness.Peers.peer;
import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.time.Scheduler;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.Extension;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The evidence that a node needs before it declares a peer dead whose link has broken. */
class BrokenLinksTest {
    private static final PkiId TARGET = peer(2);
    private static final Duration INQUIRY = Duration.ofMillis(1_500);

    private final VirtualTime time = new VirtualTime(5);
    private final Scheduler scheduler = time.newNode();
    private final ProbeRing ring = new ProbeRing(peer(1));
    private final Set<PkiId> linked = new HashSet<>(Set.of(peer(3), peer(4)));
    private final Set<PkiId> ignorant = new HashSet<>();
    private final Map<PkiId, Boolean> answers = new HashMap<>();
    private final List<PkiId> suspected = new ArrayList<>();
    private final List<PkiId> dead = new ArrayList<>();
    private final BrokenLinks links = newLinks();
    private boolean answersPings;

    private final class Ports extends SilentPorts {
        @Override
        public void send(PkiId peer, Extension message) {
            if (message.hasProbeRequest() && answers.containsKey(peer)) {
                boolean alive = answers.getOrDefault(peer, false);
                scheduler.execute(() -> links.answered(message.getProbeRequest().getNumber(), peer, alive));
            }
        }

        @Override
        public boolean isLinked(PkiId peer) {
            return linked.contains(peer);
        }

        @Override
        public boolean mayHearOf(PkiId subject, PkiId receiver) {
            return !ignorant.contains(receiver);
        }

        @Override
        public void ping(PkiId peer, Consumer<Boolean> answered) {
            scheduler.execute(() -> answered.accept(answersPings));
        }
    }

    private BrokenLinks newLinks() {
        LivenessConfig config = LivenessConfig.lan();
        List.of(TARGET, peer(3), peer(4)).forEach(ring::add);
        LivenessPorts ports = new Ports();
        Messenger messenger = new Messenger(
                ports,
                new RumourMill(config, scheduler, Meters.NONE, ring, ports),
                new Suspicions(config, scheduler, ring, Runnable::run, (peer, byUs) -> {}));
        return new BrokenLinks(config, scheduler, ring, new Awareness(8), messenger, suspected::add, dead::add);
    }

    private void breakLinkAndWait(Duration duration) {
        scheduler.execute(() -> links.broke(TARGET));
        time.runFor(duration);
    }

    @Test
    void aPeerThatTwoHelpersCannotReachEitherIsDeadAfterThreeIntervals() {
        answers.putAll(Map.of(peer(3), false, peer(4), false));

        breakLinkAndWait(INQUIRY.minusMillis(1));
        assertThat(dead).isEmpty();

        time.runFor(Duration.ofMillis(1));
        assertThat(dead).containsExactly(TARGET);
    }

    @Test
    void oneLiarBesideASilentHelperCausesOnlyASuspicion() {
        answers.put(peer(3), false);

        breakLinkAndWait(INQUIRY);

        assertThat(dead).isEmpty();
        assertThat(suspected).containsExactly(TARGET);
    }

    @Test
    void oneHelperThatReachesThePeerOutweighsALiar() {
        answers.putAll(Map.of(peer(3), false, peer(4), true));

        breakLinkAndWait(INQUIRY);

        assertThat(dead).isEmpty();
        assertThat(suspected).isEmpty();
    }

    @Test
    void anAnsweredPingOutweighsAllHelpers() {
        answers.putAll(Map.of(peer(3), false, peer(4), false));
        answersPings = true;

        breakLinkAndWait(INQUIRY);

        assertThat(dead).isEmpty();
    }

    @Test
    void aNodeThatHasLostAllItsLinksOnlySuspects() {
        linked.clear();

        breakLinkAndWait(INQUIRY);

        assertThat(dead).isEmpty();
        assertThat(suspected).containsExactly(TARGET);
    }

    @Test
    void aNodeDecidesAloneAboutAPeerOfWhichNobodyElseMayKnow() {
        ignorant.addAll(linked);

        breakLinkAndWait(INQUIRY);

        assertThat(dead).containsExactly(TARGET);
    }
}
