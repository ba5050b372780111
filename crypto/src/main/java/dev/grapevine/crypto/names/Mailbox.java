package dev.grapevine.crypto.names;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An email address as Go reads it for name constraints (RFC 2821).
 *
 * @param local the local part without its quotation marks and backslashes
 * @param domain the domain in lower case
 */
public record Mailbox(String local, String domain) {
    /** A hash table would take quadratic time for addresses that a sender has chosen to collide. */
    public static final Comparator<Mailbox> ORDER =
            Comparator.comparing(Mailbox::domain).thenComparing(Mailbox::local);

    private static final Pattern ATOM = Pattern.compile("[A-Za-z0-9!#$%&'*+/=?^_`{|}~.-]");
    private static final Pattern QUOTED = Pattern.compile("[^\\x00\\t\\n\\r\"]");
    private static final Pattern QUOTED_ESCAPE = Pattern.compile("[^\\x00\\n\\r]");
    private static final Pattern ANY = Pattern.compile("[\\s\\S]");

    /** Reads a text of ASCII characters. */
    public static Optional<Mailbox> of(String text) {
        boolean quoted = text.startsWith("\"");
        StringBuilder local = new StringBuilder();
        int at = quoted ? 1 : 0;
        while (at < text.length()) {
            boolean escaped = text.charAt(at) == '\\';
            int end = at + (escaped ? 2 : 1);
            if (end > text.length()
                    || !allowed(quoted, escaped)
                            .matcher(text)
                            .region(end - 1, end)
                            .matches()) {
                break;
            }
            local.append(text.charAt(end - 1));
            at = end;
        }
        String separator = quoted ? "\"@" : "@";
        boolean emptyAtom = !quoted && ("." + local + ".").contains("..");
        if (emptyAtom || !text.startsWith(separator, at)) {
            return Optional.empty();
        }
        return Optional.of(text.substring(at + separator.length()))
                .filter(HostSyntax::isDomain)
                .map(domain -> new Mailbox(local.toString(), domain.toLowerCase(Locale.ROOT)));
    }

    /** Go accepts a second separator as a part of the domain only before 1.27. */
    public boolean hasSecondSeparator() {
        return domain.contains("@");
    }

    private static Pattern allowed(boolean quoted, boolean escaped) {
        if (escaped) {
            return quoted ? QUOTED_ESCAPE : ANY;
        }
        return quoted ? QUOTED : ATOM;
    }
}
