package dev.grapevine.node.operations;

/**
 * Something that is not as it should be.
 *
 * @param component what it concerns, such as {@code channel lab}
 * @param reason what is wrong with it
 * @param remedy a sentence that says what to do about it
 */
public record FailedCheck(String component, String reason, String remedy) {}
