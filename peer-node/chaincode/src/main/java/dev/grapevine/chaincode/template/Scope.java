package dev.grapevine.chaincode.template;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The dot and the variables of one block of a running template. */
final class Scope {
    /** The work that one run may do, in evaluated operands and produced characters. Loops could otherwise run for ever. */
    private static final long MAX_WORK = 4_000_000;

    private final @Nullable Scope parent;
    private final Scope root;
    private final @Nullable Object dot;
    private final Map<String, @Nullable Object> variables = new HashMap<>();
    private long work;

    Scope(@Nullable Scope parent, @Nullable Object dot) {
        this.parent = parent;
        this.root = parent == null ? this : parent.root;
        this.dot = dot;
        if (parent == null) {
            variables.put("$", dot);
        }
    }

    @Nullable
    Object dot() {
        return dot;
    }

    void declare(String variable, @Nullable Object value) {
        variables.put(variable, value);
    }

    void assign(String variable, @Nullable Object value) throws TemplateException {
        declaring(variable).declare(variable, value);
    }

    @Nullable
    Object get(String variable) throws TemplateException {
        return declaring(variable).variables.get(variable);
    }

    private Scope declaring(String variable) throws TemplateException {
        if (variables.containsKey(variable)) {
            return this;
        }
        if (parent == null) {
            throw new TemplateException("the variable " + variable + " is not defined");
        }
        return parent.declaring(variable);
    }

    /** Counts a value as work that was done, and returns it. */
    @Nullable
    Object charge(@Nullable Object value) throws TemplateException {
        root.work += value instanceof String text ? text.length() + 1 : 1;
        if (root.work > MAX_WORK) {
            throw new TemplateException("the template takes more than " + MAX_WORK + " steps and characters");
        }
        return value;
    }
}
