package dev.grapevine.comm.grpc.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.proto.memory.Account;
import dev.grapevine.proto.memory.Quota;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class RequestQueueTest {
    private final Quota served = Quota.separate(Account.SERVED_REQUESTS, 64 << 20);
    private final Queue<Runnable> timer = new ArrayDeque<>();
    private final RequestQueue queue = new RequestQueue(32 << 20, served, timer::add);
    private final List<String> begun = new ArrayList<>();

    private RequestQueue.Turn enter(String name, String host, long mebibytes) {
        return queue.enter(host, "/protos.Endorser/ProcessProposal", mebibytes << 20, () -> begun.add(name));
    }

    private void check(int times) {
        for (int check = 0; check < times; check++) {
            timer.remove().run();
        }
    }

    @Test
    void aRequestWaitsUntilTheOneBeforeItIsServedAndACancelledOneNeverBegins() {
        RequestQueue.Turn first = enter("first", "a", 20);
        enter("cancelled", "a", 20).end();
        enter("second", "a", 20);
        first.received(20 << 20);
        check(2 * RequestQueue.STALLED_CHECKS);
        assertThat(begun).containsExactly("first");

        first.end();

        assertThat(begun).containsExactly("first", "second");
    }

    @Test
    void aClientThatSendsNothingLosesItsTurn() {
        enter("silent", "a", 30);
        enter("next", "a", 10);

        check(RequestQueue.STALLED_CHECKS);

        assertThat(begun).containsExactly("silent", "next");
    }

    @Test
    void aSlowUploadHoldsUpNeitherSmallRequestsNorOtherHosts() {
        RequestQueue.Turn slow = enter("slow", "a", 20);
        enter("same host", "a", 10);
        enter("other host", "b", 10);
        enter("small", "a", 1);

        for (int bytes = 1; bytes <= RequestQueue.STALLED_CHECKS; bytes++) {
            slow.received(bytes);
            check(1);
        }

        assertThat(begun).containsExactly("slow", "small", "other host");
    }

    @Test
    void aBusyGatewayStillEndorsesForOthersAndNoRequestWaitsForEver() {
        served.open().add(48 << 20);
        queue.enter("a", "/gateway.Gateway/Endorse", 1 << 20, () -> begun.add("client"));
        enter("other gateway", "b", 1);
        check(RequestQueue.WAITING_CHECKS - 1);
        assertThat(begun).containsExactly("other gateway");

        check(1);

        assertThat(begun).containsExactly("other gateway", "client");
        assertThat(timer).isEmpty();
    }

    @Test
    void theLargestUploadDelaysNoSmallRequestBehindTheSameProxy() {
        enter("package", "proxy", 28);
        enter("small", "proxy", 1);

        assertThat(begun).containsExactly("package", "small");
    }

    @Test
    void manyHostsDoNotPassASlowUploadTogether() {
        RequestQueue.Turn slow = enter("slow", "a", 24);
        for (int host = 0; host < 40; host++) {
            enter("pod", "host" + host, 2);
        }

        for (int bytes = 1; bytes < 2 * RequestQueue.STALLED_CHECKS; bytes++) {
            slow.received(bytes);
            check(1);
        }

        assertThat(begun).containsExactly("slow", "pod");
    }

    @Test
    void aLargeEndorsementIsNotStarvedBySmallOnesThatFillTheirPart() {
        served.open().add(31 << 20);
        queue.enter("a", "/gateway.Gateway/Endorse", 5 << 20, () -> begun.add("large"));

        check(RequestQueue.STALLED_CHECKS);

        assertThat(begun).containsExactly("large");
    }
}
