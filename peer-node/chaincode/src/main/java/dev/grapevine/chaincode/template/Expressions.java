package dev.grapevine.chaincode.template;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses the pipelines in a template's actions. */
record Expressions(Tokens tokens) {
    private static final int MAX_DEPTH = 500;
    private static final Pattern FUNCTION = Pattern.compile("(?!(true|false|nil)$)\\p{L}\\w*");
    private static final Pattern INTEGER = Pattern.compile("[+-]?(0|[1-9]\\d{0,17})");
    private static final Pattern FRACTION = Pattern.compile("[+-]?\\d*\\.\\d+");

    /** A part of a template that has a value. */
    interface Expression {
        @Nullable
        Object evaluate(Scope scope) throws TemplateException;
    }

    /** Returns the next level of nesting. */
    static int deeper(int depth) throws TemplateException {
        if (depth == MAX_DEPTH) {
            throw new TemplateException("the template has more than " + MAX_DEPTH + " levels");
        }
        return depth + 1;
    }

    /** Each command after a bar gets the value before the bar as its last argument. */
    Expression pipeline(int depth) throws TemplateException {
        Expression value = command(List.of(), depth);
        for (int level = depth; tokens.take("|"); ) {
            level = deeper(level);
            value = command(List.of(value), level);
        }
        return value;
    }

    private Expression command(List<Expression> piped, int depth) throws TemplateException {
        if (piped.isEmpty() && !FUNCTION.matcher(tokens.peek(0)).matches()) {
            return operand(depth);
        }
        Functions.Function function = Functions.named(tokens.next());
        List<Expression> arguments = new ArrayList<>();
        while (!List.of(Tokens.CLOSE, "|").contains(tokens.peek(0))
                && !tokens.peek(0).startsWith(")")) {
            arguments.add(operand(depth));
        }
        arguments.addAll(piped);
        return scope -> scope.charge(function.call(arguments, scope));
    }

    private Expression operand(int depth) throws TemplateException {
        Expression operand = term(tokens.next(), depth);
        return scope -> scope.charge(operand.evaluate(scope));
    }

    private Expression term(String token, int depth) throws TemplateException {
        if (token.equals("(")) {
            Expression inner = pipeline(deeper(depth));
            if (!tokens.peek(0).startsWith(")")) {
                throw new TemplateException("a parenthesis is not closed");
            }
            return fields(inner, tokens.next().substring(1));
        } else if (token.equals(".")) {
            return Scope::dot;
        } else if (token.startsWith("$")) {
            String variable = token.split("\\.", 2)[0];
            return fields(scope -> scope.get(variable), token.substring(variable.length()));
        } else if (token.startsWith(".") && !FRACTION.matcher(token).matches()) {
            return fields(Scope::dot, token);
        }
        Object constant = token.equals("nil") ? null : constant(token);
        return scope -> constant;
    }

    private static Object constant(String token) throws TemplateException {
        if (token.startsWith("`")) {
            return token.substring(1, token.length() - 1).replace("\r", "");
        } else if (token.startsWith("\"")) {
            return unquote(token);
        } else if (token.equals("true") || token.equals("false")) {
            return Boolean.valueOf(token);
        } else if (INTEGER.matcher(token).matches()) {
            return Long.valueOf(token);
        } else if (FRACTION.matcher(token).matches()) {
            return Double.valueOf(token);
        }
        throw new TemplateException("expected a value but found '" + token + "'");
    }

    private static String unquote(String quoted) throws TemplateException {
        StringBuilder text = new StringBuilder();
        for (int at = 1; at < quoted.length() - 1; at++) {
            char next = quoted.charAt(at);
            if (next == '\\') {
                int escape = "\"\\nrt".indexOf(quoted.charAt(++at));
                if (escape < 0) {
                    throw new TemplateException("the escape \\" + quoted.charAt(at) + " is not supported");
                }
                next = "\"\\\n\r\t".charAt(escape);
            }
            text.append(next);
        }
        return text.toString();
    }

    /** Follows a path such as {@code .a.b}. A missing key is an error, as with Go's option {@code missingkey=error}. */
    private static Expression fields(Expression start, String path) throws TemplateException {
        if (path.isEmpty()) {
            return start;
        }
        List<String> keys = List.of(path.substring(1).split("\\.", -1));
        if (!path.startsWith(".") || keys.contains("")) {
            throw new TemplateException("'" + path + "' is not a path of fields");
        }
        return scope -> {
            Object value = start.evaluate(scope);
            for (String key : keys) {
                if (!(value instanceof Map<?, ?> map) || !map.containsKey(key)) {
                    throw new TemplateException("map has no entry for key \"" + key + "\"");
                }
                value = map.get(key);
            }
            return value;
        };
    }
}
