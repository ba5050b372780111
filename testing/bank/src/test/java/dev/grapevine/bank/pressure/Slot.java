package dev.grapevine.bank.pressure;

import com.google.protobuf.ByteString;
import dev.grapevine.bank.checks.Book;
import dev.grapevine.bank.contract.BankContract;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The model of one key. One client at a time writes it, while any number read it. */
final class Slot {
    final Book book;
    final int shelf;
    final String key;
    final int filler;
    final Semaphore writer = new Semaphore(1);

    private volatile Version committed = new Version(null);
    private volatile Version submitted = committed;

    /** A version leads to all later ones, so old versions are collected once no running call has seen them. */
    static final class Version {
        /** Null before the first write. */
        final @Nullable Document document;

        /** The digest of the whole value. */
        final String digest;

        private volatile @Nullable Version next;

        private Version(@Nullable Document document) {
            this.document = document;
            this.digest = document == null ? "" : BankContract.digest(ByteString.copyFromUtf8(document.json()));
        }

        /** Returns this version and all that have been submitted since. */
        Stream<Version> andLater() {
            return Stream.iterate(this, version -> version != null, version -> version.next);
        }
    }

    Slot(Book book, int shelf, String key, int filler) {
        this.book = book;
        this.shelf = shelf;
        this.key = key;
        this.filler = filler;
    }

    /** Returns the oldest version that a call which begins now may see. */
    Version committed() {
        return committed;
    }

    int nextVersion() {
        Document last = submitted.document;
        return last == null ? 1 : last.version() + 1;
    }

    /** Notes a document before it is sent to the orderer. */
    void submit(Document document) {
        Version version = new Version(document);
        submitted.next = version;
        submitted = version;
    }

    /** Notes that the peer has reported the last submitted document as committed. */
    void commit() {
        committed = submitted;
    }
}
