package dev.grapevine.crypto.names;

import static dev.grapevine.crypto.sign.DerCursor.demand;

import dev.grapevine.proto.RefusedException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the host of a URI as Go's {@code url.Parse} does. A certificate with a URI that it refuses is malformed. */
public final class UriSyntax {
    private static final String MALFORMED = "a URI among the alternative names is malformed";
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final Pattern SCHEME = Pattern.compile("[A-Za-z][A-Za-z0-9+.-]*:");
    private static final Pattern USER = Pattern.compile("[A-Za-z0-9._:~!$&'()*+,;=%@-]*");
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._:~!$&'()*+,;=%<>\"\\[\\]-]*");
    private static final Pattern PORT = Pattern.compile("(:\\d*)?");
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final String PERCENT = "%25";

    private UriSyntax() {}

    /** Returns the host with its port, or an empty text if the URI has none. */
    public static String host(String uri) throws RefusedException {
        String withoutFragment = before(uri, "#");
        demand(!CONTROL.matcher(withoutFragment).find(), MALFORMED);
        checkEscapes(uri.substring(withoutFragment.length()));
        Matcher prefix = SCHEME.matcher(withoutFragment);
        String scheme = prefix.lookingAt() ? prefix.group().toLowerCase(Locale.ROOT) : "";
        String rest = before(withoutFragment.substring(scheme.length()), "?");
        if (!scheme.isEmpty() && !rest.startsWith("/")) {
            return "";
        }
        demand(!before(rest, "/").contains(":"), MALFORMED);
        checkEscapes(rest);
        if (!rest.startsWith("//")) {
            return "";
        }
        String authority = before(rest.substring(2), "/");
        int hostStart = authority.lastIndexOf('@') + 1;
        String host = authority.substring(hostStart);
        demand(USER.matcher(authority.substring(0, hostStart)).matches(), MALFORMED);
        demand(HOST.matcher(host).matches() && host.lastIndexOf('[') <= 0, MALFORMED);
        return host.startsWith("[") ? literal(host) : named(host, scheme);
    }

    private static String named(String host, String scheme) throws RefusedException {
        int colon = scheme.equals("http:") || scheme.equals("https:") ? host.indexOf(':') : host.lastIndexOf(':');
        demand(colon < 0 || PORT.matcher(host.substring(colon)).matches(), MALFORMED);
        // Go allows escapes only for the percent sign and for bytes beyond ASCII, which no domain may contain.
        demand(!host.replace(PERCENT, "").contains("%"), MALFORMED);
        return host.replace(PERCENT, "%");
    }

    private static String literal(String host) throws RefusedException {
        int end = host.lastIndexOf(']');
        demand(end > 0 && PORT.matcher(host.substring(end + 1)).matches(), MALFORMED);
        String address = before(host.substring(1, end), PERCENT);
        String zone = host.substring(1 + address.length(), end);
        String decoded = ESCAPE.matcher(zone)
                .replaceAll(
                        escape -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 16))));
        demand(
                HostSyntax.isIpv6(address)
                        && !zone.equals(PERCENT)
                        && HOST.matcher(decoded).matches(),
                MALFORMED);
        return "[" + address + decoded + host.substring(end);
    }

    private static void checkEscapes(String text) throws RefusedException {
        demand(!BAD_ESCAPE.matcher(text).find(), MALFORMED);
    }

    private static String before(String text, String separator) {
        int at = text.indexOf(separator);
        return at < 0 ? text : text.substring(0, at);
    }
}
