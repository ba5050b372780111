package dev.grapevine.devnet.agent;

import java.lang.reflect.Field;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The methods that the classes of a probe call in place of their own. */
public final class Hooks {
    static final String EVENT_FIELD = "event";
    private static final int LONGEST_LIST = 64 << 10;

    private static volatile long lagMillis;

    private Hooks() {}

    static void setClockBack(long millis) {
        lagMillis = millis;
    }

    /** Replaces the method of {@link System}. */
    public static long currentTimeMillis() {
        return System.currentTimeMillis() - lagMillis;
    }

    /** Replaces the clock of {@code java.time}, which returns the nanoseconds since a given second. */
    public static long getNanoTimeAdjustment(long epochSecond) {
        return (currentTimeMillis() - epochSecond * 1_000) * 1_000_000;
    }

    /** Stores a stub's event, and lists the replaced events in its transaction ID, as {@code LostEvents} expects. */
    public static void setEvent(Object stub, @Nullable Object event) throws ReflectiveOperationException {
        Field field = stub.getClass().getDeclaredField(EVENT_FIELD);
        field.setAccessible(true);
        Object earlier = field.get(stub);
        field.set(stub, earlier == null || event == null ? event : withId(event, listUpTo(earlier)));
    }

    private static String listUpTo(Object event) throws ReflectiveOperationException {
        String list = (String) call(event, "getTxId");
        return list.length() > LONGEST_LIST
                ? list
                : list + " " + Base64.getEncoder().encodeToString((byte[]) call(withId(event, ""), "toByteArray"));
    }

    private static Object withId(Object event, String id) throws ReflectiveOperationException {
        Object builder = call(event, "toBuilder");
        builder.getClass().getMethod("setTxId", String.class).invoke(builder, id);
        return call(builder, "build");
    }

    private static Object call(Object target, String method) throws ReflectiveOperationException {
        return Objects.requireNonNull(target.getClass().getMethod(method).invoke(target));
    }
}
