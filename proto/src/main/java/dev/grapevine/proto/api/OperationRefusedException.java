package dev.grapevine.proto.api;

/**
 * A node refuses a request that it cannot carry out at present. The message begins with the cause, and is meant for the caller. A bug never
 * causes this exception.
 */
@PublicApi
public class OperationRefusedException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    public OperationRefusedException(String message) {
        super(message);
    }
}
