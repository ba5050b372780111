package dev.grapevine.ledger.lifecycle;

import dev.grapevine.ledger.chain.NoStateException;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.health.ChannelFault;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The conditions that hold in a channel. The code that detects a condition reports it here, and every operation begins with {@link #require}.
 * All methods are thread-safe, and none blocks.
 */
public final class Conditions implements ChannelFault.Sink {
    private static final List<Condition> ALL = List.of(Condition.values());

    private final ChannelId channel;
    private final Runnable onChange;
    private final Map<Condition, String> details = new ConcurrentHashMap<>();
    private final Map<Condition, Supplier<Optional<String>>> sources = new ConcurrentHashMap<>();

    /** The conditions of a database that no peer serves, such as a copy. */
    public Conditions(ChannelId channel) {
        this(channel, () -> {});
    }

    Conditions(ChannelId channel, Runnable onChange) {
        this.channel = channel;
        this.onChange = onChange;
    }

    /** Returns a new object that has only the given ones of these conditions. */
    Conditions keeping(Set<Condition> kept) {
        Conditions next = new Conditions(channel, onChange);
        kept.forEach(condition -> detail(condition).ifPresent(detail -> next.details.put(condition, detail)));
        return next;
    }

    /** Reports that a condition holds. Returns false if it was already known with this detail. */
    public boolean raise(Condition condition, String detail) {
        boolean isNew = !detail.equals(details.put(condition, detail));
        if (isNew) {
            onChange.run();
        }
        return isNew;
    }

    public void clear(Condition condition) {
        if (details.remove(condition) != null) {
            onChange.run();
        }
    }

    /** Raises a condition if there is a detail, and clears it otherwise. */
    public void set(Condition condition, Optional<String> detail) {
        detail.ifPresentOrElse(text -> raise(condition, text), () -> clear(condition));
    }

    @Override
    public void set(ChannelFault fault, Optional<String> detail) {
        set(Condition.of(fault), detail);
    }

    /** Has a condition computed whenever it is read, because it follows from other data. The source must not block. */
    public void derive(Condition condition, Supplier<Optional<String>> source) {
        sources.put(condition, source);
        onChange.run();
    }

    /** The cause or the progress of a condition; empty if the condition does not hold. */
    public Optional<String> detail(Condition condition) {
        Supplier<Optional<String>> source = sources.get(condition);
        return source != null ? source.get() : Optional.ofNullable(details.get(condition));
    }

    public boolean has(Condition condition) {
        return detail(condition).isPresent();
    }

    /** The conditions that hold, in the order of their declaration. */
    public Stream<ActiveCondition> active() {
        return ALL.stream().map(this::find).filter(Objects::nonNull);
    }

    private @Nullable ActiveCondition find(Condition condition) {
        return detail(condition)
                .map(detail -> new ActiveCondition(channel, condition, detail))
                .orElse(null);
    }

    /** The condition with the strictest rule for an operation; empty if all conditions allow it without reservation. */
    public Optional<ActiveCondition> strictest(Operation operation) {
        ActiveCondition strictest = null;
        Rule rule = Rule.YES;
        for (Condition condition : ALL) {
            ActiveCondition active = condition.rule(operation).compareTo(rule) > 0 ? find(condition) : null;
            if (active != null) {
                strictest = active;
                rule = condition.rule(operation);
            }
        }
        return Optional.ofNullable(strictest);
    }

    public Rule rule(Operation operation) {
        return strictest(operation)
                .map(active -> active.condition().rule(operation))
                .orElse(Rule.YES);
    }

    /**
     * Returns if the conditions allow an operation. A long operation calls this again before each step that cannot be undone.
     *
     * @throws NoStateException if the cause is that the channel has no current state
     * @throws OperationRefusedException if there is another cause
     */
    public void require(Operation operation) {
        Optional<ActiveCondition> strictest = strictest(operation);
        if (strictest.isPresent() && strictest.get().condition().rule(operation).refuses()) {
            throw refusal(strictest.get(), operation);
        }
    }

    /** Clients get no remedy, because only the operator could follow it. */
    private static OperationRefusedException refusal(ActiveCondition cause, Operation operation) {
        String message = cause + ". " + operation.refusal()
                + (operation == Operation.ENDORSE
                        ? ""
                        : ". " + cause.condition().remedy());
        return cause.condition().rule(Operation.ENDORSE).refuses()
                ? new NoStateException(message)
                : new OperationRefusedException(message);
    }
}
