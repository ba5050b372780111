package dev.grapevine.node.operations;

import dev.grapevine.proto.api.PublicApi;

/**
 * A problem that a health check has found.
 *
 * @param component the affected part, such as {@code channel lab}
 * @param reason a description of the problem
 * @param remedy a sentence that says how to fix it
 */
@PublicApi
public record FailedCheck(String component, String reason, String remedy) {}
