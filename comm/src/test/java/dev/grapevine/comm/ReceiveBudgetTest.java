package dev.grapevine.comm;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.settings.SettingValues;
import java.lang.reflect.Proxy;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ReceiveBudgetTest {
    private final ReceiveBudget node = new ReceiveBudget(() -> 250_000);

    @Test
    void linksReadNoFurtherThanTheBudgetOfTheWholeNode() {
        AtomicInteger askedOfOne = new AtomicInteger();
        AtomicInteger askedOfOther = new AtomicInteger();
        FrameIntake one = intake(askedOfOne);
        FrameIntake other = intake(askedOfOther);
        one.next();
        other.next();

        one.begin(200_000);
        other.begin(100_000);
        one.next();
        other.next();
        assertThat(askedOfOne).hasValue(1);
        assertThat(askedOfOther).hasValue(1);

        one.end(200_000);
        assertThat(askedOfOne).hasValue(2);
        assertThat(askedOfOther).hasValue(2);
    }

    private FrameIntake intake(AtomicInteger asked) {
        FrameStream stream = (FrameStream) Proxy.newProxyInstance(
                FrameStream.class.getClassLoader(), new Class<?>[] {FrameStream.class}, (proxy, method, arguments) -> {
                    asked.incrementAndGet();
                    return null;
                });
        return new FrameIntake(stream, SettingValues.DEFAULTS, node);
    }
}
