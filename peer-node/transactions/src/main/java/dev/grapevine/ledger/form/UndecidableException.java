package dev.grapevine.ledger.form;

/**
 * There is no validation code for what a block holds, so the channel stops here. The message names the cause and the remedy.
 */
public class UndecidableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public UndecidableException(String message) {
        super(message);
    }
}
