package dev.grapevine.ledger.chain;

import dev.grapevine.proto.api.OperationRefusedException;
import dev.grapevine.proto.api.PublicApi;

/**
 * The peer cannot serve a read, for example because it exceeds a limit or the peer lacks the data. The message names
 * the cause and may be shown to a client. A bug never causes this exception.
 */
@PublicApi
public class ReadRefusedException extends OperationRefusedException {
    private static final long serialVersionUID = 1;

    public ReadRefusedException(String message) {
        super(message);
    }
}
