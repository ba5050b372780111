package dev.grapevine.ledger.document;

import java.math.BigDecimal;
import java.math.MathContext;

/** What becomes of numbers on their way through Go's doubles and CouchDB. */
public final class Numbers {
    /** From here on, and below {@link #SMALLEST_PLAIN}, numbers are written with an exponent. */
    private static final double FIRST_EXPONENTIAL = 1e21;

    private static final double SMALLEST_PLAIN = 1e-6;

    private Numbers() {}

    /** The number that CouchDB stores for a finite double: its shortest digits, as an integer if Go writes it without point and exponent. */
    public static Json stored(double value) {
        double size = Math.abs(value);
        if (size < FIRST_EXPONENTIAL && value == Math.rint(value)) {
            return new Json.Whole(shortest(value).toBigInteger());
        }
        if (size < Double.MIN_NORMAL && shortest(value).precision() == 1) {
            // CouchDB's parser multiplies the digit by the power of ten, which is inexact for subnormal numbers.
            BigDecimal digit = shortest(value);
            return new Json.Real(digit.unscaledValue().intValue() * Double.parseDouble("1e" + -digit.scale()));
        }
        return new Json.Real(value);
    }

    /** A double as JavaScript and Go print it. */
    static String text(double value) {
        double size = Math.abs(value);
        if (size == 0) {
            return "0.0";
        }
        BigDecimal digits = shortest(value);
        if (size >= SMALLEST_PLAIN && size < FIRST_EXPONENTIAL) {
            return digits.toPlainString();
        }
        int exponent = digits.precision() - digits.scale() - 1;
        return digits.scaleByPowerOfTen(-exponent).toPlainString() + (exponent < 0 ? "e" : "e+") + exponent;
    }

    /** The fewest digits that identify a double. */
    private static BigDecimal shortest(double value) {
        BigDecimal digits = BigDecimal.valueOf(value).stripTrailingZeros();
        if (digits.precision() == 2 && Math.abs(value) < Double.MIN_NORMAL) {
            // Java's format has two digits at least, and prefers 4.9e-324 to 5e-324.
            BigDecimal single = digits.round(new MathContext(1));
            return single.doubleValue() == value ? single : digits;
        }
        return digits;
    }
}
