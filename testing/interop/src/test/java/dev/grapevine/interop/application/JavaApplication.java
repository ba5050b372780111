package dev.grapevine.interop.application;

import dev.grapevine.interop.lab.GatewayConnection;
import dev.grapevine.interop.lab.LabPeer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.hyperledger.fabric.client.ChaincodeEvent;
import org.hyperledger.fabric.client.CloseableIterator;
import org.hyperledger.fabric.client.CommitException;
import org.hyperledger.fabric.client.CommitStatusException;
import org.hyperledger.fabric.client.EndorseException;
import org.hyperledger.fabric.client.FileCheckpointer;
import org.hyperledger.fabric.client.GatewayException;
import org.hyperledger.fabric.client.GatewayRuntimeException;
import org.hyperledger.fabric.client.Proposal;
import org.hyperledger.fabric.client.SubmitException;
import org.hyperledger.fabric.client.SubmittedTransaction;
import org.hyperledger.fabric.client.Transaction;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;

/** On the library for Java. */
final class JavaApplication implements Application {
    private final GatewayConnection connection;

    JavaApplication(LabPeer peer) {
        this.connection = GatewayConnection.open(peer, "User1");
    }

    @Override
    public String evaluate(String chaincode, String... call) {
        try {
            return text(proposal(chaincode, call).evaluate());
        } catch (GatewayException e) {
            throw refusal(e);
        }
    }

    private Proposal proposal(String chaincode, String... call) {
        return connection
                .network()
                .getContract(chaincode)
                .newProposal(call[0])
                .addArguments(Arrays.copyOfRange(call, 1, call.length))
                .build();
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    @Override
    public String submit(String chaincode, String... call) {
        try {
            return text(proposal(chaincode, call).endorse().submit());
        } catch (GatewayException e) {
            throw refusal(e);
        } catch (CommitException e) {
            throw new Refusal("commit", e.getCode().name(), String.valueOf(e.getMessage()), List.of());
        }
    }

    @Override
    public List<String> submitTwice(String chaincode, String... call) {
        try {
            Transaction first = proposal(chaincode, call).endorse();
            Transaction second = proposal(chaincode, call).endorse();
            SubmittedTransaction one = first.submitAsync();
            SubmittedTransaction other = second.submitAsync();
            return List.of(
                    one.getStatus().getCode().name(),
                    other.getStatus().getCode().name());
        } catch (GatewayException e) {
            throw refusal(e);
        }
    }

    @Override
    public List<String> events(String chaincode, long startBlock, Path checkpoint, int count) {
        List<String> received = new ArrayList<>();
        try (FileCheckpointer checkpointer = new FileCheckpointer(checkpoint);
                CloseableIterator<ChaincodeEvent> events = connection
                        .network()
                        .newChaincodeEventsRequest(chaincode)
                        .startBlock(startBlock)
                        .checkpoint(checkpointer)
                        .build()
                        .getEvents()) {
            while (received.size() < count) {
                ChaincodeEvent event = events.next();
                received.add(event.getEventName() + "=" + text(event.getPayload()));
                checkpointer.checkpointChaincodeEvent(event);
            }
            return received;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (GatewayRuntimeException e) {
            throw new Refusal(
                    "events", e.getStatus().getCode().name(), String.valueOf(e.getMessage()), details(e.getDetails()));
        }
    }

    private static Refusal refusal(GatewayException e) {
        String step = "evaluate";
        if (e instanceof EndorseException) {
            step = "endorse";
        } else if (e instanceof SubmitException) {
            step = "submit";
        } else if (e instanceof CommitStatusException) {
            step = "status";
        }
        return new Refusal(
                step, e.getStatus().getCode().name(), String.valueOf(e.getMessage()), details(e.getDetails()));
    }

    private static List<String> details(List<ErrorDetail> details) {
        return details.stream()
                .map(detail -> detail.getAddress() + " " + detail.getMspId() + " " + detail.getMessage())
                .toList();
    }

    @Override
    public void close() {
        connection.close();
    }
}
