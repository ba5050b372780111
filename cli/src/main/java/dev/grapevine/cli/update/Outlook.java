package dev.grapevine.cli.update;

import dev.grapevine.base.Printable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what the checks find. Each text becomes one printable line. */
final class Outlook {
    private final Set<String> harms = new LinkedHashSet<>();
    private final Set<String> intended = new LinkedHashSet<>();
    private final Set<String> unchecked = new LinkedHashSet<>();

    /** Something stops working as a side effect. */
    void harm(String text) {
        harms.add(Printable.of(text));
    }

    /** Something stops working because the update says so, as a revoked certificate does. */
    void intended(String text) {
        intended.add(Printable.of(text));
    }

    void unchecked(String subject) {
        unchecked.add(Printable.of(subject));
    }

    List<String> harms() {
        return List.copyOf(harms);
    }

    List<String> intended() {
        return List.copyOf(intended);
    }

    List<String> unchecked() {
        return List.copyOf(unchecked);
    }
}
