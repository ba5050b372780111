package dev.grapevine.devnet.nodes;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.devnet.contract.ContractSpec;
import dev.grapevine.proto.ChannelId;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.hyperledger.fabric.protos.peer.ChaincodeInput;

/**
 * Makes a contract's first call in one channel, unless an earlier start has made it.
 *
 * <p>The start waits for the call, even at a breakpoint in a debugger.
 *
 * @param state the directory of the ledgers, so that the record of the call is reset and restored with them
 */
record FirstCall(Nodes nodes, ChannelId channel, ContractSpec contract, Path state) {
    void run() throws IOException {
        List<String> call = contract.initialisation().firstCall();
        // A contract that is later deployed with --init-required needs its call again.
        String name = contract.name() + (contract.initialisation().required() ? ".init" : "");
        Path record = state.resolve("first-calls").resolve(channel.name()).resolve(name);
        if (call.isEmpty() || Files.exists(record)) {
            return;
        }
        ChaincodeInput input = ChaincodeInput.newBuilder()
                .addAllArgs(call.stream().map(ByteString::copyFromUtf8).toList())
                .setIsInit(contract.initialisation().required())
                .build();
        List<DevPeer> members = nodes.members(channel);
        try {
            nodes.commit(
                    channel, new Administrator(nodes, channel, members.get(0)).call(contract.name(), input, members));
        } catch (InterruptedIOException stopped) {
            throw stopped;
        } catch (IOException e) {
            // The developer may have called Init by hand.
            if (!String.valueOf(e.getMessage()).contains("is already initialized but called as init")) {
                throw new IOException(
                        e.getMessage() + "; the first call " + call.get(0) + " of " + contract.name()
                                + " has failed in " + channel,
                        e);
            }
        }
        DurableDirectories.create(record);
    }
}
