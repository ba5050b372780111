package dev.grapevine.node.message;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.memory.MemoryBudget;
import dev.grapevine.base.settings.ExtensionKeys;
import dev.grapevine.base.time.VirtualTime;
import dev.grapevine.comm.memory.DeadAddress;
import dev.grapevine.comm.memory.Frame;
import dev.grapevine.comm.memory.MemoryNetwork;
import dev.grapevine.comm.memory.MemoryTransport;
import dev.grapevine.comm.memory.NetworkModel;
import dev.grapevine.comm.memory.Place;
import dev.grapevine.crypto.ModelledCrypto;
import dev.grapevine.crypto.SharedVerdicts;
import dev.grapevine.crypto.sign.SigningIdentity;
import dev.grapevine.discovery.NetworkMember;
import dev.grapevine.discovery.store.IncarnationStore;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.node.Member;
import dev.grapevine.node.MemberPorts;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.proto.InnerMessages;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.MspId;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.ProgramMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Questions among whole members in virtual time, one millisecond apart. */
class MessagesTest {
    private static final MspId ORGANISATION = new MspId("cluster");
    private static final ByteString WORD = ByteString.copyFromUtf8("word");
    private static final ProgramMessage QUESTION = Messages.message("version", WORD);
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final VirtualTime time = new VirtualTime(1);
    private final SharedVerdicts verdicts = new SharedVerdicts();
    private final List<VirtualTime.Node> loops = new ArrayList<>();
    private final List<Member> members = new ArrayList<>();
    private final List<MemoryTransport> transports = new ArrayList<>();
    private final Map<String, Integer> messagesTo = new HashMap<>();
    private final MemoryNetwork network = new MemoryNetwork(new NetworkModel() {
        @Override
        public Duration latency(Place from, Place to, int bytes) {
            return Duration.ofMillis(1);
        }

        @Override
        public void arrived(Place from, Place to, Frame frame) {
            if (frame.message() != null
                    && frame.message()
                            .extension()
                            .filter(Extension::hasProgramMessage)
                            .isPresent()) {
                messagesTo.merge(to.address(), 1, Integer::sum);
            }
        }
    });

    private void start(int count, boolean extended) {
        for (int number = 0; number < count; number++) {
            launch("member" + members.size() + ":7946", extended);
        }
        assertThat(time.runUntil(this::allKnowAll, Duration.ofMinutes(1))).isTrue();
    }

    private void launch(String address, boolean extended) {
        VirtualTime.Node loop = time.newNode();
        SigningIdentity identity = ModelledCrypto.identity(ORGANISATION, address);
        MemberSettings usual = MemberSettings.of(address, "member0:7946");
        MemberSettings settings = MemberSettings.of(usual.values().with(ExtensionKeys.EXTENSIONS, extended));
        MemoryTransport transport = network.newTransport(address, loop);
        transports.add(transport);
        Member member = new Member(
                new MemberPorts(
                        loop,
                        loop,
                        transport,
                        identity,
                        new ModelledCrypto(ORGANISATION, verdicts),
                        IncarnationStore.inMemory(),
                        MembershipSnapshotStore.NONE,
                        new InnerMessages(1_000),
                        MemoryBudget.AMPLE,
                        Meters.NONE),
                settings);
        member.messages().listen("version", heard -> heard.answer().accept(Verdict.accepted(heard.value())), () -> {});
        loops.add(loop);
        members.add(member);
        loop.execute(member::start);
    }

    private boolean allKnowAll() {
        return members.stream().allMatch(member -> member.membership().alive().size() == members.size() - 1);
    }

    private Map<PkiId, Verdict<ByteString>> ask(Duration patience) {
        Map<PkiId, Verdict<ByteString>> answers = new HashMap<>();
        Member asker = members.get(0);
        List<PkiId> others =
                asker.membership().alive().stream().map(NetworkMember::pkiId).toList();
        loops.get(0).execute(() -> asker.messages().ask(others, QUESTION, TIMEOUT, answers::putAll));
        time.runFor(patience);
        return answers;
    }

    @Test
    void allAnswerWithinAFifthOfASecond() {
        start(21, true);

        assertThat(ask(Duration.ofMillis(200)).values())
                .hasSize(20)
                .allSatisfy(answer -> assertThat(answer.value()).isEqualTo(WORD));
    }

    @Test
    void whoIsDeadIsNamedWhenTheTimeIsOver() {
        start(5, true);
        loops.get(3).stop();

        Map<PkiId, Verdict<ByteString>> answers = ask(TIMEOUT.minusMillis(100));
        assertThat(answers).isEmpty();
        time.runFor(Duration.ofMillis(200));
        assertThat(answers.values().stream().filter(Verdict::isAccepted)).hasSize(3);
        assertThat(answers.get(members.get(3).membership().self().pkiId())
                        .rejection()
                        .detail())
                .isEqualTo("did not respond within 5s");
    }

    @Test
    void aPlainFabricPeerHearsNothing() {
        start(2, true);
        start(1, false);

        Map<PkiId, Verdict<ByteString>> answers = ask(TIMEOUT);

        assertThat(answers.values().stream().filter(Verdict::isAccepted)).hasSize(1);
        assertThat(messagesTo).containsOnlyKeys("member1:7946");
    }

    /** The first member says more to the second than that has room for. */
    private PkiId flood() {
        ProgramMessage large = Messages.message("version", ByteString.copyFrom(new byte[Messages.MAX_BYTES]));
        PkiId other = members.get(1).membership().self().pkiId();
        for (int sent = 0; sent < 300; sent++) {
            loops.get(0).execute(() -> members.get(0).messages().tell(other, large));
            time.runFor(Duration.ofMillis(10));
        }
        return other;
    }

    @Test
    void whoSaysTooMuchKeepsNobodyElseFromBeingHeard() {
        start(3, true);
        List<Messages.Heard> heard = new ArrayList<>();
        members.get(1).messages().listen("version", heard::add, () -> {});
        PkiId other = flood();
        heard.clear();

        loops.get(2).execute(() -> members.get(2).messages().tell(other, QUESTION));
        time.runFor(Duration.ofSeconds(1));

        assertThat(heard).extracting(Messages.Heard::value).containsExactly(WORD);
    }

    @Test
    void aListenerThatIsBusyGetsNoMoreThanItHasRoomFor() {
        start(2, true);
        List<Messages.Heard> heard = new ArrayList<>();
        members.get(1).messages().listen("version", heard::add, () -> {});
        PkiId other = flood();

        assertThat(heard).hasSizeBetween(200, 260);
        assertThat(ask(TIMEOUT).get(other).rejection().detail()).isEqualTo("is busy: its queue for this topic is full");

        heard.forEach(each -> each.answer().accept(Verdict.accepted(ByteString.EMPTY)));
        heard.clear();
        ask(TIMEOUT);
        assertThat(heard).extracting(Messages.Heard::value).containsExactly(WORD);
    }

    @Test
    void aMemberCanAddressItself() {
        start(1, true);
        Messages messages = members.get(0).messages();
        PkiId self = members.get(0).membership().self().pkiId();
        List<Messages.Heard> heard = new ArrayList<>();
        messages.listen("note", heard::add, () -> {});
        Map<PkiId, Verdict<ByteString>> answers = new HashMap<>();

        loops.get(0).execute(() -> {
            messages.tell(self, Messages.message("note", WORD));
            messages.ask(List.of(self), QUESTION, TIMEOUT, answers::putAll);
        });
        time.runFor(Duration.ofMillis(1));

        assertThat(heard).extracting(message -> message.from().pkiId()).containsExactly(self);
        assertThat(answers.values()).extracting(Verdict::value).containsExactly(WORD);
        assertThat(messagesTo).isEmpty();
    }

    /** Returns the reason why a long request to a stalled handler has failed within a minute of a change. */
    private List<String> reasonsAfter(Runnable change) {
        members.get(1).messages().listen("version", heard -> {}, () -> {});
        List<PkiId> asked = List.of(members.get(1).membership().self().pkiId());
        Map<PkiId, Verdict<ByteString>> answers = new HashMap<>();
        loops.get(0)
                .execute(() -> members.get(0).messages().ask(asked, QUESTION, Duration.ofMinutes(10), answers::putAll));
        time.runFor(Duration.ofSeconds(1));
        change.run();
        time.runFor(Duration.ofMinutes(1));
        return answers.values().stream()
                .map(answer -> answer.rejection().detail())
                .toList();
    }

    @Test
    void aRequestEndsWhenItsReceiverLeaves() {
        start(3, true);

        assertThat(reasonsAfter(() -> loops.get(1).execute(members.get(1)::stop)))
                .containsExactly("left before it responded");
    }

    @Test
    void aRequestEndsWhenItsReceiverDies() {
        start(3, true);

        assertThat(reasonsAfter(loops.get(1)::stop)).containsExactly("was declared dead before it responded");
    }

    @Test
    void aRequestEndsWhenItsConnectionBreaks() {
        start(2, true);

        assertThat(reasonsAfter(() -> {
                    loops.get(1).stop();
                    transports.get(1).kill(DeadAddress.REFUSES);
                    launch("member1:7946", true);
                }))
                .containsExactly("lost its connection before it responded");
    }

    @Test
    void aRequestThatReachesARestartedReceiverGetsItsResponse() {
        start(2, true);
        List<PkiId> asked = List.of(members.get(1).membership().self().pkiId());
        loops.get(1).stop();
        transports.get(1).kill(DeadAddress.REFUSES);
        launch("member1:7946", true);
        members.get(2)
                .messages()
                .listen(
                        "version",
                        heard -> loops.get(2)
                                .schedule(
                                        Duration.ofMillis(200),
                                        () -> heard.answer().accept(Verdict.accepted(WORD))),
                        () -> {});
        time.runFor(Duration.ofMillis(5));
        Map<PkiId, Verdict<ByteString>> answers = new HashMap<>();

        loops.get(0)
                .execute(() -> members.get(0).messages().ask(asked, QUESTION, Duration.ofSeconds(20), answers::putAll));
        time.runFor(Duration.ofSeconds(5));

        assertThat(answers.values()).extracting(Verdict::value).containsExactly(WORD);
    }

    @Test
    void aRequestEndsWhenItsSenderStops() {
        start(2, true);

        assertThat(reasonsAfter(() -> loops.get(0).execute(members.get(0)::stop)))
                .containsExactly("had not responded when this member stopped");
    }
}
