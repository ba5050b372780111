package com.example;

import java.nio.charset.StandardCharsets;
import org.hyperledger.fabric.contract.Context;
import org.hyperledger.fabric.contract.ContractInterface;
import org.hyperledger.fabric.contract.annotation.Contract;
import org.hyperledger.fabric.contract.annotation.Default;
import org.hyperledger.fabric.contract.annotation.Transaction;
import org.hyperledger.fabric.shim.ChaincodeException;

/** Names that belong to whoever claims them first. */
@Contract(name = "claims")
@Default
public final class Claims implements ContractInterface {

    /** Gives a free name to an owner. Of several claims that have all found the name free, the ledger lets only the first take effect. */
    @Transaction(intent = Transaction.TYPE.SUBMIT)
    public void claim(Context context, String name, String owner) {
        String current = owner(context, name);
        if (!current.isEmpty()) {
            throw new ChaincodeException(name + " belongs to " + current);
        }
        context.getStub().putStringState(name, owner);
        context.getStub().setEvent("claimed", name.getBytes(StandardCharsets.UTF_8));
    }

    /** The owner of a name; empty while the name is free. */
    @Transaction(intent = Transaction.TYPE.EVALUATE)
    public String owner(Context context, String name) {
        return context.getStub().getStringState(name);
    }
}
