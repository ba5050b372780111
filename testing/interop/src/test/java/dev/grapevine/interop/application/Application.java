package dev.grapevine.interop.application;

import java.nio.file.Path;
import java.util.List;

/** A user's session with one peer's gateway. What the library reports as an error is thrown as a {@link Refusal}. */
public interface Application extends AutoCloseable {
    /**
     * Asks a chaincode.
     *
     * @param call the function's name, then what it is given
     */
    String evaluate(String chaincode, String... call);

    /** Calls a chaincode and waits until the transaction is committed as valid. */
    String submit(String chaincode, String... call);

    /** Has the same call endorsed twice before either is submitted; the validation codes of the two, in that order. */
    List<String> submitTwice(String chaincode, String... call);

    /**
     * Receives so many events of a chaincode, each as {@code name=payload}.
     *
     * @param startBlock where to begin if there is no checkpoint yet
     * @param checkpoint the library's own file, where the next call goes on
     */
    List<String> events(String chaincode, long startBlock, Path checkpoint, int count);

    @Override
    void close();
}
