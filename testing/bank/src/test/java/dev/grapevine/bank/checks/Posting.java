package dev.grapevine.bank.checks;

/** A change of one account's balance. */
public record Posting(Book book, int account, long amount) {}
