package dev.grapevine.crypto.release;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A release of Fabric as an operator names it, such as 3.1.6. */
public record FabricRelease(int major, int minor, int patch) implements Comparable<FabricRelease> {
    private static final Pattern FORM = Pattern.compile("[vV]?([0-9]{1,4})\\.([0-9]{1,4})\\.([0-9]{1,4})");

    private static final Comparator<FabricRelease> ORDER = Comparator.comparingInt(FabricRelease::major)
            .thenComparingInt(FabricRelease::minor)
            .thenComparingInt(FabricRelease::patch);

    public static final FabricRelease NEWEST = read(FabricRules.NEWEST.last());

    /**
     * Reads a release from 2.5.0 on, with or without the "v" that {@code peer version} prints.
     *
     * @throws IllegalArgumentException if the text is no such release
     */
    public static FabricRelease parse(String text) {
        FabricRelease release = read(text.strip());
        String oldest = FabricRules.V2_5_16.first();
        if (release.compareTo(read(oldest)) < 0) {
            throw new IllegalArgumentException(
                    "Fabric " + release + " is older than " + oldest + ", the oldest release that Grapevine follows");
        }
        return release;
    }

    private static FabricRelease read(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("'" + text + "' is no release of Fabric; give all three numbers that"
                    + " 'peer version' prints, such as " + FabricRules.NEWEST.last());
        }
        return new FabricRelease(
                Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)), Integer.parseInt(parts.group(3)));
    }

    /** Returns the rules of this release. An unknown release gets those of the newest one before it, so 2.5.18 stays with 2.5.17. */
    public FabricRules rules() {
        return Arrays.stream(FabricRules.values())
                .filter(row -> read(row.first()).compareTo(this) <= 0)
                .toList()
                .getLast();
    }

    /** Returns a warning if this release is newer than the last one that is known to have its rules. */
    public Optional<String> warning() {
        String known = rules().last();
        return compareTo(read(known)) <= 0
                ? Optional.empty()
                : Optional.of("Fabric " + this + " is newer than this version of Grapevine knows, so the rules of v"
                        + known + " apply. Upgrade Grapevine if that release has changed validation");
    }

    @Override
    public int compareTo(FabricRelease other) {
        return ORDER.compare(this, other);
    }

    @Override
    public String toString() {
        return major + "." + minor + "." + patch;
    }
}
