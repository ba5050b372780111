package dev.grapevine.crypto.names;

import java.util.Arrays;
import java.util.regex.Pattern;

/** The forms of host names and IP addresses that Go's certificate verification accepts. No pattern repeats a group without bound, which would recurse. */
public final class HostSyntax {
    private static final Pattern VISIBLE = Pattern.compile("[!-~]*");
    private static final Pattern LEGACY_LABEL = Pattern.compile("[A-Za-z0-9_:][A-Za-z0-9_:-]*");
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern IPV6_GROUPS = Pattern.compile("(\\p{XDigit}{1,4}(:\\p{XDigit}{1,4}){0,7})?");

    private HostSyntax() {}

    /** Whether the text is empty, or consists of labels of visible ASCII characters. */
    public static boolean isDomain(String text) {
        return VISIBLE.matcher(text).matches() && !text.startsWith(".") && !text.endsWith(".") && !text.contains("..");
    }

    /** A constraint may begin with a dot. */
    public static boolean isDomainConstraint(String text) {
        return isDomain(text.startsWith(".") ? "a" + text : text);
    }

    /** Whether Go 1.14 took a common name for a host name. Fabric has kept that rule. */
    public static boolean isLegacyHost(String text) {
        String[] labels = (text.endsWith(".") ? text.substring(0, text.length() - 1) : text).split("\\.", -1);
        return Arrays.stream(labels)
                .skip(labels[0].equals("*") ? 1 : 0)
                .allMatch(label -> LEGACY_LABEL.matcher(label).matches());
    }

    public static boolean isIpv4(String text) {
        return IPV4.matcher(text).matches();
    }

    /** Whether the text is an IPv6 address without a zone. */
    public static boolean isIpv6(String text) {
        int tail = text.lastIndexOf(':') + 1;
        String plain = isIpv4(text.substring(tail)) ? text.substring(0, tail) + "0:0" : text;
        String[] halves = plain.split("::", -1);
        int groups = 0;
        for (String half : halves) {
            if (!IPV6_GROUPS.matcher(half).matches()) {
                return false;
            }
            groups += half.isEmpty() ? 0 : half.split(":", -1).length;
        }
        return halves.length == 1 ? groups == 8 : halves.length == 2 && groups < 8;
    }
}
