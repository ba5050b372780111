package dev.grapevine.interop.chaincode;

import org.hyperledger.fabric.contract.Context;
import org.hyperledger.fabric.contract.ContractInterface;
import org.hyperledger.fabric.contract.annotation.Contract;
import org.hyperledger.fabric.contract.annotation.Default;
import org.hyperledger.fabric.contract.annotation.Transaction;

/** A contract on the official Java shim for peers to launch. The resources in {@code launched} have the same contract for Go and Node.js. */
@Contract(name = "keyValue")
@Default
public final class KeyValueContract implements ContractInterface {
    @Transaction
    public String get(Context context, String key) {
        return context.getStub().getStringState(key);
    }

    /** Returns the previous value. */
    @Transaction
    public String put(Context context, String key, String value) {
        String before = get(context, key);
        context.getStub().putStringState(key, value);
        return before;
    }
}
