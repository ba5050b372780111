package dev.grapevine.chaincode.template;

import dev.grapevine.chaincode.template.Expressions.Expression;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a Go template on data that was read from JSON. It supports pipelines, variables, {@code if}, {@code with}, {@code range} and the
 * functions in {@link Functions}. Everything else, such as named templates, is refused by name.
 */
public final class GoTemplate {
    private final Tokens tokens;
    private final Expressions expressions;
    private final StringBuilder output = new StringBuilder();

    /** A part of a template that prints or sets something. */
    private interface Statement {
        void run(Scope scope) throws TemplateException;
    }

    private GoTemplate(Tokens tokens) {
        this.tokens = tokens;
        this.expressions = new Expressions(tokens);
    }

    /** Returns the text that a template produces. The whole template is parsed first, so a mistake in an unused branch is an error too. */
    public static String execute(String template, @Nullable Object data) throws TemplateException {
        GoTemplate run = new GoTemplate(new Tokens(template));
        Statement body = run.block(0);
        if (!run.tokens.take(Tokens.END)) {
            throw new TemplateException("unexpected {{" + run.tokens.next() + "}}");
        }
        body.run(new Scope(null, data));
        return run.output.toString();
    }

    private Statement block(int depth) throws TemplateException {
        List<Statement> statements = new ArrayList<>();
        while (!List.of(Tokens.END, "else", "end").contains(tokens.peek(0))) {
            statements.add(statement(depth));
        }
        return scope -> {
            for (Statement statement : statements) {
                statement.run(scope);
            }
        };
    }

    private Statement statement(int depth) throws TemplateException {
        if (tokens.peek(0).startsWith(Tokens.TEXT)) {
            String text = tokens.next().substring(Tokens.TEXT.length());
            return scope -> output.append(scope.charge(text));
        } else if (tokens.peek(0).equals("if") || tokens.peek(0).equals("with")) {
            return condition(Expressions.deeper(depth));
        } else if (tokens.take("range")) {
            return loop(Expressions.deeper(depth));
        }
        boolean prints = !isAssignment();
        Expression value = action(depth);
        return prints ? scope -> output.append(Functions.text(value.evaluate(scope))) : value::evaluate;
    }

    private boolean isAssignment() {
        return tokens.peek(0).startsWith("$") && List.of(":=", "=").contains(tokens.peek(1));
    }

    /** Parses the rest of an action: a pipeline, which may set a variable. */
    private Expression action(int depth) throws TemplateException {
        if (!isAssignment()) {
            return closedPipeline(depth);
        }
        String variable = tokens.next();
        boolean declares = tokens.next().equals(":=");
        Expression pipeline = closedPipeline(depth);
        return scope -> {
            Object value = pipeline.evaluate(scope);
            if (declares) {
                scope.declare(variable, value);
            } else {
                scope.assign(variable, value);
            }
            return value;
        };
    }

    private Expression closedPipeline(int depth) throws TemplateException {
        Expression pipeline = expressions.pipeline(depth);
        tokens.demand(Tokens.CLOSE);
        return pipeline;
    }

    private Statement condition(int depth) throws TemplateException {
        String keyword = tokens.next();
        Expression condition = action(depth);
        Statement then = block(depth);
        boolean chained = tokens.peek(1).equals(keyword) && tokens.take("else");
        Statement otherwise = chained ? condition(Expressions.deeper(depth)) : elseAndEnd(depth);
        return outer -> {
            Scope scope = new Scope(outer, outer.dot());
            Object value = condition.evaluate(scope);
            if (Functions.isTrue(value)) {
                then.run(keyword.equals("with") ? new Scope(scope, value) : scope);
            } else {
                otherwise.run(scope);
            }
        };
    }

    private Statement elseAndEnd(int depth) throws TemplateException {
        Statement otherwise = scope -> {};
        if (tokens.take("else")) {
            tokens.demand(Tokens.CLOSE);
            otherwise = block(depth);
        }
        tokens.demand("end");
        tokens.demand(Tokens.CLOSE);
        return otherwise;
    }

    private Statement loop(int depth) throws TemplateException {
        String keyVariable = variableBefore(",");
        String elementVariable = variableBefore(":=");
        Expression collection = closedPipeline(depth);
        Statement body = block(depth);
        Statement otherwise = elseAndEnd(depth);
        return outer -> {
            Map<?, ?> entries = entries(collection.evaluate(outer));
            if (entries.isEmpty()) {
                otherwise.run(new Scope(outer, outer.dot()));
            }
            for (Map.Entry<?, ?> entry : entries.entrySet()) {
                Scope scope = new Scope(outer, entry.getValue());
                scope.declare(keyVariable, entry.getKey());
                scope.declare(elementVariable, entry.getValue());
                body.run(scope);
            }
        };
    }

    /** Returns the variable that stands before a separator, or an empty name if there is none. */
    private String variableBefore(String separator) throws TemplateException {
        if (!tokens.peek(0).startsWith("$") || !tokens.peek(1).equals(separator)) {
            return "";
        }
        String variable = tokens.next();
        tokens.demand(separator);
        return variable;
    }

    private static Map<?, ?> entries(@Nullable Object collection) throws TemplateException {
        if (collection instanceof List<?> list) {
            Map<Long, @Nullable Object> byIndex = new LinkedHashMap<>();
            list.forEach(element -> byIndex.put((long) byIndex.size(), element));
            return byIndex;
        } else if (collection instanceof Map<?, ?> map) {
            return map;
        } else if (collection == null) {
            return Map.of();
        }
        throw new TemplateException("range needs a list or a map");
    }
}
