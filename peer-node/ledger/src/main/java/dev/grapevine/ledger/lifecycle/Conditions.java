package dev.grapevine.ledger.lifecycle;

import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.health.ChannelFault;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The conditions that hold in a channel. The code that detects a condition reports it here, and every operation begins with {@link #require}.
 * All methods are thread-safe, and none blocks.
 */
public final class Conditions implements ChannelFault.Sink {
    /** No chaincode can have this name. */
    public static final String ALL_CHAINCODES = "*";

    private static final List<Condition> ALL = List.of(Condition.values());

    private final ChannelId channel;
    private final Runnable onChange;
    private final Map<Condition, String> details = new ConcurrentHashMap<>();
    private final Map<Condition, Supplier<Optional<String>>> sources = new ConcurrentHashMap<>();
    private final Map<Condition, Set<String>> accepted = new ConcurrentHashMap<>();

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

    /**
     * Lifts the rules {@link Rule#IF_ACCEPTED} of a condition, because the administrator has asked for that.
     *
     * @param chaincodes those for which they are lifted, or {@link #ALL_CHAINCODES}
     */
    public void accept(Condition condition, Collection<String> chaincodes) {
        accepted.put(condition, Set.copyOf(chaincodes));
    }

    /** The conditions that hold, in the order of their declaration. */
    public Stream<ActiveCondition> active() {
        return ALL.stream().flatMap(condition -> find(condition).stream());
    }

    /** The condition, if it holds. */
    public Optional<ActiveCondition> find(Condition condition) {
        return find(condition, ALL_CHAINCODES);
    }

    private Optional<ActiveCondition> find(Condition condition, String chaincode) {
        return detail(condition).map(detail -> {
            Set<String> accepting = accepted.getOrDefault(condition, Set.of());
            return new ActiveCondition(
                    channel, condition, detail, accepting.contains(ALL_CHAINCODES) || accepting.contains(chaincode));
        });
    }

    /** The condition with the strictest rule for an operation; empty if all conditions allow it without reservation. */
    public Optional<ActiveCondition> strictest(Operation operation) {
        return strictest(operation, ALL_CHAINCODES);
    }

    private Optional<ActiveCondition> strictest(Operation operation, String chaincode) {
        Optional<ActiveCondition> strictest = Optional.empty();
        Rule rule = Rule.YES;
        for (Condition condition : ALL) {
            Optional<ActiveCondition> active =
                    condition.rule(operation).compareTo(rule) > 0 ? find(condition, chaincode) : Optional.empty();
            if (active.isPresent() && active.get().rule(operation) != Rule.YES) {
                strictest = active;
                rule = condition.rule(operation);
            }
        }
        return strictest;
    }

    public Rule rule(Operation operation) {
        return strictest(operation).map(active -> active.rule(operation)).orElse(Rule.YES);
    }

    /**
     * Returns if the conditions allow an operation. A long operation calls this again before each step that cannot be undone.
     *
     * @throws OperationRefusedException as {@link ActiveCondition#refusal} makes it
     */
    public void require(Operation operation) {
        require(operation, ALL_CHAINCODES);
    }

    /** As {@link #require(Operation)}, for a read of one chaincode's keys. */
    public void require(Operation operation, String chaincode) {
        Optional<ActiveCondition> strictest = strictest(operation, chaincode);
        if (strictest.isPresent() && strictest.get().rule(operation).refuses()) {
            throw strictest.get().refusal(operation);
        }
    }
}
