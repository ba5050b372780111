package dev.grapevine.ledger.pvtstore;

import dev.grapevine.ledger.pvtstore.PrivateDataChannel.Proposed;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;

/** A process of its own that is pushed private data, acknowledges it and then commits its transaction, until it is killed. */
final class PushingProcess {
    private PushingProcess() {}

    /** The private data of the transaction with this number. */
    static KVRWSet set(int number) {
        return PrivateDataChannel.set("key" + number, "value" + number);
    }

    static Proposed propose(PrivateDataChannel channel, int number) {
        return channel.propose(PrivateDataChannel.basic().writePrivate("ours", set(number)));
    }

    public static void main(String[] arguments) {
        PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
        PrivateDataChannel channel = new PrivateDataChannel(Path.of(arguments[0]), 1000);
        out.println("open 0");
        for (int number = 1; ; number++) {
            Proposed transaction = propose(channel, number);
            channel.push(transaction.id(), "ours", set(number).toByteString());
            out.println("durable " + number);
            channel.commit(transaction);
        }
    }
}
