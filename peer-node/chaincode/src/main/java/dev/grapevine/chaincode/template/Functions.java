package dev.grapevine.chaincode.template;

import dev.grapevine.chaincode.template.Expressions.Expression;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The built-in functions of Go's templates, and Go's rules for truth and printing. */
final class Functions {
    private static final Pattern VERB = Pattern.compile("%[-+# .\\d]*+.?");
    private static final int ANY = Integer.MAX_VALUE;

    /** A function evaluates its arguments itself, since {@code and} and {@code or} stop early. */
    interface Function {
        @Nullable
        Object call(List<Expression> arguments, Scope scope) throws TemplateException;
    }

    private interface Body {
        @Nullable
        Object apply(List<@Nullable Object> values) throws TemplateException;
    }

    private Functions() {}

    static Function named(String name) throws TemplateException {
        return switch (name) {
            case "and" -> firstThatIs(false);
            case "or" -> firstThatIs(true);
            case "not" -> eager(name, 1, 1, values -> !isTrue(values.get(0)));
            case "eq" -> eager(name, 2, ANY, Functions::equalsAny);
            case "ne" -> eager(name, 2, 2, values -> !equalsAny(values));
            case "lt" -> ordering(name, order -> order < 0);
            case "le" -> ordering(name, order -> order <= 0);
            case "gt" -> ordering(name, order -> order > 0);
            case "ge" -> ordering(name, order -> order >= 0);
            case "len" -> eager(name, 1, 1, values -> (long) length(values.get(0)));
            case "index" -> eager(name, 1, ANY, Functions::index);
            case "slice" -> eager(name, 2, 3, Functions::slice);
            case "print" -> eager(name, 0, ANY, Functions::print);
            case "printf" -> eager(name, 1, ANY, Functions::printf);
            default -> throw new TemplateException("'" + name + "' is not a supported function or keyword");
        };
    }

    static boolean isTrue(@Nullable Object value) throws TemplateException {
        if (value instanceof Boolean truth) {
            return truth;
        }
        return value instanceof Number number ? number.doubleValue() != 0 : value != null && length(value) > 0;
    }

    /** Where Go would print {@code <no value>} or {@code map[…]}, the result could be no address and no certificate. */
    static String text(@Nullable Object value) throws TemplateException {
        if (value == null || value instanceof Map || value instanceof List) {
            throw new TemplateException(value == null ? "a printed value is missing" : "a map or a list is printed");
        }
        return value instanceof Double number && Double.isFinite(number)
                ? BigDecimal.valueOf(number).stripTrailingZeros().toPlainString()
                : value.toString();
    }

    private static Function firstThatIs(boolean truth) {
        return (arguments, scope) -> {
            Object value = null;
            for (Expression argument : arguments) {
                value = argument.evaluate(scope);
                if (isTrue(value) == truth) {
                    break;
                }
            }
            return value;
        };
    }

    private static Function eager(String name, int fewest, int most, Body body) {
        return (arguments, scope) -> {
            if (arguments.size() < fewest || arguments.size() > most) {
                throw new TemplateException("wrong number of arguments for " + name);
            }
            List<@Nullable Object> values = new ArrayList<>();
            for (Expression argument : arguments) {
                values.add(argument.evaluate(scope));
            }
            return body.apply(values);
        };
    }

    private static boolean equalsAny(List<@Nullable Object> values) throws TemplateException {
        Object first = values.get(0);
        for (Object other : values.subList(1, values.size())) {
            boolean byValue = first == null || other == null || (first instanceof Boolean && other instanceof Boolean);
            if (byValue ? Objects.equals(first, other) : compare(first, other) == 0) {
                return true;
            }
        }
        return false;
    }

    private static Function ordering(String name, IntPredicate holds) {
        return eager(name, 2, 2, values -> holds.test(compare(values.get(0), values.get(1))));
    }

    private static int compare(@Nullable Object left, @Nullable Object right) throws TemplateException {
        if (left instanceof String one && right instanceof String other) {
            return one.compareTo(other);
        } else if (left instanceof Long one && right instanceof Long other) {
            return one.compareTo(other);
        } else if (left instanceof Double one && right instanceof Double other) {
            return one.compareTo(other);
        }
        throw new TemplateException("incompatible types for comparison (a number from JSON compares with 1.0, not 1)");
    }

    private static int length(@Nullable Object value) throws TemplateException {
        if (value instanceof String text) {
            return text.getBytes(StandardCharsets.UTF_8).length;
        } else if (value instanceof List<?> list) {
            return list.size();
        } else if (value instanceof Map<?, ?> map) {
            return map.size();
        }
        throw new TemplateException("only a string, a list or a map has a length");
    }

    private static @Nullable Object index(List<@Nullable Object> values) throws TemplateException {
        Object item = values.get(0);
        for (Object key : values.subList(1, values.size())) {
            if (item instanceof Map<?, ?> map && key instanceof String) {
                item = map.get(key);
            } else if (item instanceof List<?> list) {
                item = list.get(position(key, 0, list.size() - 1));
            } else {
                throw new TemplateException("index needs a map and a string, or a list and an integer");
            }
        }
        return item;
    }

    private static Object slice(List<@Nullable Object> values) throws TemplateException {
        Object item = values.get(0);
        int length = length(item);
        int from = position(values.get(1), 0, length);
        int to = values.size() == 2 ? length : position(values.get(2), from, length);
        return item instanceof List<?> list
                ? list.subList(from, to)
                : new String(text(item).getBytes(StandardCharsets.UTF_8), from, to - from, StandardCharsets.UTF_8);
    }

    private static int position(@Nullable Object value, int first, int last) throws TemplateException {
        if (value instanceof Long position && position >= first && position <= last) {
            return position.intValue();
        }
        throw new TemplateException("an index is not an integer from " + first + " to " + last);
    }

    /** Go puts a space between two operands of which neither is a string. */
    private static String print(List<@Nullable Object> values) throws TemplateException {
        StringBuilder printed = new StringBuilder();
        for (int at = 0; at < values.size(); at++) {
            boolean apart = at > 0 && !(values.get(at - 1) instanceof String) && !(values.get(at) instanceof String);
            printed.append(apart ? " " : "").append(text(values.get(at)));
        }
        return printed.toString();
    }

    private static String printf(List<@Nullable Object> values) throws TemplateException {
        Iterator<@Nullable Object> operands = values.iterator();
        Matcher verbs = VERB.matcher(text(operands.next()));
        StringBuilder printed = new StringBuilder();
        while (verbs.find()) {
            String verb = verbs.group();
            String text = verb.equals("%%") ? "%" : format(verb, operands.hasNext() ? operands.next() : null);
            verbs.appendReplacement(printed, Matcher.quoteReplacement(text));
        }
        if (operands.hasNext()) {
            throw new TemplateException("printf has more operands than verbs");
        }
        return verbs.appendTail(printed).toString();
    }

    private static String format(String verb, @Nullable Object operand) throws TemplateException {
        if (verb.equals("%.0f") && operand instanceof Double number) {
            return text(Math.rint(number));
        } else if (verb.equals("%v")
                || (verb.equals("%s") && operand instanceof String)
                || (verb.equals("%d") && operand instanceof Long)) {
            return text(operand);
        }
        throw new TemplateException("printf's verb " + verb + " is not supported or does not fit its operand; use %v");
    }
}
