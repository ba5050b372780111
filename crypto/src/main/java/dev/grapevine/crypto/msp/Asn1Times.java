package dev.grapevine.crypto.msp;

import static dev.grapevine.crypto.sign.DerCursor.demand;

import dev.grapevine.crypto.sign.DerCursor;
import dev.grapevine.proto.RefusedException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the times in certificates and revocation lists. Go accepts a time only in a form that it would write itself. */
final class Asn1Times {
    static final int UTC = 0x17;
    static final int GENERALIZED = 0x18;

    private static final String DATE = "(?<month>\\d\\d)(?<day>\\d\\d)(?<hour>\\d\\d)(?<minute>\\d\\d)";
    private static final String ZONE = "(Z|(?<offset>[+-](?!0000)([01]\\d|2[0-4])[0-5]\\d))";
    private static final Pattern UTC_FORM = Pattern.compile("(?<year>\\d\\d)" + DATE + "(?<second>\\d\\d)?" + ZONE);
    private static final Pattern GENERALIZED_FORM =
            Pattern.compile("(?<year>\\d{4})" + DATE + "(?<second>\\d\\d)(\\.\\d{0,8}[1-9])?" + ZONE);

    private Asn1Times() {}

    /** Takes a time of a certificate, where fractions of a second are not allowed. */
    static Instant ofCertificate(DerCursor in) throws RefusedException {
        return read(in, false);
    }

    /** Takes a time of a revocation list, whose value decides nothing. */
    static void check(DerCursor in) throws RefusedException {
        read(in, true);
    }

    static Instant read(DerCursor in, boolean fractions) throws RefusedException {
        boolean twoDigitYear = in.isAt(UTC);
        String text = in.content(twoDigitYear ? UTC : GENERALIZED).toStringUtf8();
        Matcher time = (twoDigitYear ? UTC_FORM : GENERALIZED_FORM).matcher(text);
        demand(time.matches() && (fractions || !text.contains(".")), "a time is malformed");
        int year = number(time, "year");
        if (twoDigitYear) {
            year += year < 50 ? 2000 : 1900;
        }
        int offset = number(time, "offset");
        try {
            return LocalDateTime.of(
                            year,
                            number(time, "month"),
                            number(time, "day"),
                            number(time, "hour"),
                            number(time, "minute"),
                            number(time, "second"))
                    .minusHours(offset / 100)
                    .minusMinutes(offset % 100)
                    .toInstant(ZoneOffset.UTC);
        } catch (DateTimeException e) {
            throw new RefusedException("malformed-certificate", "a time is invalid: " + text);
        }
    }

    private static int number(Matcher time, String group) {
        String digits = time.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }
}
