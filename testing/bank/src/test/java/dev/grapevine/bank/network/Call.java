package dev.grapevine.bank.network;

import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.checks.Posting;
import dev.grapevine.bank.contract.BankContract;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A call of a chaincode function.
 *
 * @param words the function and its arguments
 * @param postings how the call changes balances if it commits as valid
 */
public record Call(String chaincode, List<String> words, List<Posting> postings) {
    /** A call that changes no balance. */
    public static Call of(String chaincode, String... words) {
        return new Call(chaincode, List.of(words), List.of());
    }

    /** Opens a range of accounts in both books. */
    static Call open(int first, int end) {
        return new Call(
                BankContract.BANK,
                List.of("open", Integer.toString(first), Integer.toString(end)),
                Stream.of(Book.values())
                        .flatMap(book -> IntStream.range(first, end)
                                .mapToObj(account -> new Posting(book, account, Book.OPENING_BALANCE)))
                        .toList());
    }

    public static Call transfer(Book book, int from, int to, long amount) {
        return new Call(
                BankContract.BANK,
                List.of("transfer", book.name(), BankContract.key(from), BankContract.key(to), Long.toString(amount)),
                List.of(new Posting(book, from, -amount), new Posting(book, to, amount)));
    }

    /** Reads all balances of a book, and waits at the gate halfway through. */
    public static Call balances(Book book, String gate) {
        return of(BankContract.BANK, "balances", book.name(), gate);
    }

    /** The same call of the bank, made by the teller chaincode. */
    public Call throughTeller() {
        return new Call(
                BankContract.TELLER,
                Stream.concat(Stream.of("relay"), words.stream()).toList(),
                postings);
    }
}
