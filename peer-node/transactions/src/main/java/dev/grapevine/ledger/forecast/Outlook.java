package dev.grapevine.ledger.forecast;

import dev.grapevine.base.Printable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what the rules find. Each text becomes one printable line. */
public final class Outlook {
    static final String PEERS_REFUSE = "peers refuse the block of any correction: ";

    private final Set<String> harms = new LinkedHashSet<>();
    private final Set<String> locks = new LinkedHashSet<>();
    private final Set<String> doubts = new LinkedHashSet<>();
    private final Set<String> intended = new LinkedHashSet<>();
    private final Set<String> unchecked = new LinkedHashSet<>();

    Outlook() {}

    /** Something stops working as a side effect. */
    void harm(String text) {
        harms.add(Printable.of(text));
    }

    /** The channel cannot be changed any more. If the update is the cause, that is also a {@link #harm}. */
    void lock(String cause) {
        locks.add(Printable.of(cause));
    }

    /** The orderers can order nothing more, not even a correction. */
    void halt(String cause) {
        lock(cause);
        harm("the orderers accept no further update: " + cause);
    }

    /** No rule can vouch for an element, so the update is not OK. */
    void doubt(String element, String cause, String remedy) {
        doubts.add(Printable.of(element + ": " + cause + "; " + remedy));
    }

    /** Something stops working because the update says so, as a revoked certificate does. */
    void intended(String text) {
        intended.add(Printable.of(text));
    }

    /** A fact outside the configuration that concerns the update. The channel can still be corrected if it is unfavourable, or the text says how to make sure. */
    void unchecked(String subject) {
        unchecked.add(Printable.of(subject));
    }

    public List<String> harms() {
        return List.copyOf(harms);
    }

    public List<String> locks() {
        return List.copyOf(locks);
    }

    public List<String> doubts() {
        return List.copyOf(doubts);
    }

    public List<String> intended() {
        return List.copyOf(intended);
    }

    public List<String> unchecked() {
        return List.copyOf(unchecked);
    }
}
