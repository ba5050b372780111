package dev.grapevine.base.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.base.cache.CacheBudget;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.base.memory.Account.Area;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** With a heap of 128 MiB, the parent has 80 MiB, of which 32 MiB are reserved for commits. */
class ParentBudgetTest {
    private static final long MIB = 1L << 20;

    private final ParentBudget budget = new ParentBudget(128 * MIB);

    private Charge open(Account account) {
        return budget.quota(account).open();
    }

    private Charge hold(Account account, long mebibytes) {
        Charge charge = open(account);
        assertThat(charge.tryAdd(mebibytes * MIB)).isTrue();
        return charge;
    }

    private Charge fillTheClientsPart() {
        hold(Account.VALUE_READS, 32);
        return hold(Account.CHAINCODE, 16);
    }

    @Test
    void aChargeMustFitItsAccountUnlessItIsTheOnlyOne() {
        Quota pages = budget.quota(Account.QUERY_PAGES);
        Charge first = hold(Account.QUERY_PAGES, 20);

        assertThat(pages.open().tryAdd(1)).isFalse();
        first.release(10 * MIB);
        assertThat(pages.open().tryAdd(6 * MIB + 1)).isFalse();
        assertThat(pages.open().tryAdd(6 * MIB)).isTrue();
        assertThat(pages.used()).isEqualTo(16 * MIB);
        assertThat(pages.refusals()).isEqualTo(2);
    }

    @Test
    void theParentRefusesClientsWhoseOwnAccountHasRoom() {
        Charge other = fillTheClientsPart();

        assertThat(open(Account.SERVED_REQUESTS).tryAdd(MIB)).isFalse();
        assertThat(open(Account.LARGE_RESPONSES).tryAdd(MIB)).isTrue();
        assertThat(budget.used(Area.HEAP)).isEqualTo(48 * MIB);

        other.close();
        assertThat(open(Account.SERVED_REQUESTS).tryAdd(MIB)).isTrue();
    }

    @Test
    void theParentRefusesNoHolderItsFirstBytes() {
        fillTheClientsPart();
        Charge call = open(Account.SERVED_REQUESTS);

        assertThat(call.tryAdd(Charge.SMALL)).isTrue();
        assertThat(call.tryAdd(1)).isFalse();
    }

    @Test
    void commitsGetTheirReserveWhateverClientsHold() {
        fillTheClientsPart();
        open(Account.INCOMPLETE_REQUESTS).add(16 * MIB);

        hold(Account.LARGE_BLOCKS, 32);
        assertThat(open(Account.LARGE_BLOCKS).tryAdd(MIB)).isFalse();
    }

    @Test
    void commitsBeyondTheReserveLeaveLessToClients() {
        hold(Account.LARGE_BLOCKS, 64);
        open(Account.WAITING_BLOCKS).add(32 * MIB);

        assertThat(open(Account.CHAINCODE).tryAdd(8 * MIB + 1)).isFalse();
        hold(Account.CHAINCODE, 8);
    }

    @Test
    void cachesShrinkToAQuarterBeforeClientsAreRefused() {
        Quota caches = budget.quota(Account.CACHES);
        DigestCache<Integer> cache = new DigestCache<>(new CacheBudget(caches));
        IntStream.range(0, 100).forEach(key -> cache.put(ByteString.copyFromUtf8("key" + key), key, 100_000));
        hold(Account.VALUE_READS, 32);
        hold(Account.CHAINCODE, 8);
        assertThat(caches.used()).isGreaterThan(7 * MIB);

        hold(Account.SERVED_REQUESTS, 3);
        assertThat(caches.used()).isBetween(4 * MIB, 5 * MIB);

        assertThat(open(Account.SERVED_REQUESTS).tryAdd(4 * MIB)).isFalse();
        assertThat(caches.used()).isBetween(MIB, 2 * MIB);
    }

    @Test
    void aHolderThatEvictsKeepsAnEighthOfItsLimitUnderPressure() {
        Charge arriving = open(Account.INCOMPLETE_REQUESTS);
        arriving.add(3 * MIB);
        assertThat(arriving.isExcessive()).isFalse();

        open(Account.VALUE_READS).add(47 * MIB);
        assertThat(arriving.isExcessive()).isTrue();

        arriving.release(MIB);
        assertThat(arriving.isExcessive()).isFalse();
    }

    @Test
    void aClosedChargeChangesNothing() {
        Charge charge = hold(Account.CHAINCODE, 1);

        charge.close();
        charge.add(5);
        charge.release(MIB);
        charge.close();

        assertThat(budget.used(Area.HEAP)).isZero();
    }

    @Test
    void everyGreedyUserOfAnAccountLeavesHalfForTheNext() {
        Quota quota = Quota.separate(Account.CHAINCODE, 1000);
        List<Charge> charges =
                Stream.of("first", "second", "third").map(quota::open).toList();
        for (Charge charge : charges) {
            while (charge.tryAdd(1)) {
                assertThat(quota.used()).isLessThan(1000);
            }
        }

        assertThat(charges).extracting(Charge::bytes).containsExactly(500L, 250L, 125L);
        assertThat(quota.open("first").tryAdd(1)).isFalse();
        charges.forEach(Charge::close);
        assertThat(quota.usedBy("first")).isZero();
        assertThat(quota.open("first").tryAdd(1000)).isTrue();
    }
}
