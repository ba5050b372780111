package dev.grapevine.cli.reads;

import com.google.common.collect.Iterables;
import com.google.protobuf.ByteString;
import dev.grapevine.chaincode.script.Invocation;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.ledger.ClaimedVerdict;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.hyperledger.fabric.protos.common.Envelope;
import org.hyperledger.fabric.protos.common.HeaderType;
import org.hyperledger.fabric.protos.common.Status;
import org.hyperledger.fabric.protos.ledger.rwset.kvrwset.KVRWSet;
import org.hyperledger.fabric.protos.orderer.SeekInfo;
import org.hyperledger.fabric.protos.orderer.SeekInfo.SeekBehavior;
import org.hyperledger.fabric.protos.orderer.SeekOldest;
import org.hyperledger.fabric.protos.orderer.SeekPosition;
import org.hyperledger.fabric.protos.orderer.SeekSpecified;
import org.hyperledger.fabric.protos.peer.BlockAndPrivateData;
import org.hyperledger.fabric.protos.peer.DeliverGrpc;
import org.hyperledger.fabric.protos.peer.DeliverResponse;
import org.hyperledger.fabric.protos.peer.FilteredTransaction;
import org.hyperledger.fabric.protos.peer.TxValidationCode;

/** The three block streams. */
final class DeliverReads {
    private DeliverReads() {}

    static List<Read> all(Scene scene) {
        List<Read> reads = new ArrayList<>();
        for (Scene.Span span : scene.spans()) {
            List<String> codes = span.transactions().stream()
                    .map(one -> one.id() + " " + one.code() + " called")
                    .toList();
            for (SeekBehavior behaviour : List.of(SeekBehavior.BLOCK_UNTIL_READY, SeekBehavior.FAIL_IF_NOT_READY)) {
                SeekInfo.Builder seek = SeekInfo.newBuilder()
                        .setStart(at(span.first()))
                        .setStop(at(span.last()))
                        .setBehavior(behaviour);
                if (span.first() == 0 && behaviour == SeekBehavior.FAIL_IF_NOT_READY) {
                    seek.getStartBuilder().setOldest(SeekOldest.getDefaultInstance());
                }
                String detail = span.name() + ", " + behaviour;
                reads.add(read(DeliverGrpc.getDeliverMethod(), detail, span.needs(), seek.build()));
                reads.add(read(DeliverGrpc.getDeliverFilteredMethod(), detail, span.needs(), seek.build())
                        .expecting(codes));
                reads.add(read(
                        DeliverGrpc.getDeliverWithPrivateDataMethod(),
                        detail,
                        span.needsAnd(Need.PRIVATE_DATA, Need.APPROVAL),
                        seek.build()));
            }
        }
        return reads;
    }

    static SeekPosition at(long block) {
        return SeekPosition.newBuilder()
                .setSpecified(SeekSpecified.newBuilder().setNumber(block))
                .build();
    }

    private static Read read(
            MethodDescriptor<Envelope, DeliverResponse> method, String detail, Set<Need> needs, SeekInfo seek) {
        return Read.stream(Ways.grpc(method), detail, needs, (node, answer) -> {
            Envelope request =
                    node.connection.envelope(HeaderType.DELIVER_SEEK_INFO, Testbed.CHANNEL.name(), seek.toByteString());
            CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(Outcome.DEADLINE.toSeconds(), TimeUnit.SECONDS);
            List<Status> ends = new ArrayList<>();
            ClientCalls.blockingServerStreamingCall(node.connection.channel(), method, options, request)
                    .forEachRemaining(response -> {
                        if (response.hasStatus()) {
                            ends.add(response.getStatus());
                        } else {
                            texts(response).forEach(answer);
                        }
                    });
            switch (Iterables.getOnlyElement(ends)) {
                case SUCCESS -> {}
                case SERVICE_UNAVAILABLE, NOT_FOUND -> throw new Refusal(ends.toString());
                default -> throw new IOException("the stream has ended with " + ends);
            }
        });
    }

    private static List<String> texts(DeliverResponse response) {
        if (response.hasBlock()) {
            return List.of(Texts.of(response.getBlock()));
        } else if (response.hasBlockAndPrivateData()) {
            BlockAndPrivateData both = response.getBlockAndPrivateData();
            return List.of(Texts.of(both.getBlock()) + " " + privateWrites(both));
        }
        return response.getFilteredBlock().getNumber() < Workload.FIRST_BLOCK
                ? List.of()
                : response.getFilteredBlock().getFilteredTransactionsList().stream()
                        .map(DeliverReads::text)
                        .toList();
    }

    private static String text(FilteredTransaction transaction) {
        return transaction.getTxid() + " " + transaction.getTxValidationCode() + " "
                + transaction.getTransactionActions().getChaincodeActionsList().stream()
                        .map(action -> action.getChaincodeEvent().getEventName())
                        .collect(Collectors.joining());
    }

    /** Only the endorser has the write set of an invalid transaction, and a purge may leave an empty write set or none. */
    private static List<String> privateWrites(BlockAndPrivateData both) {
        ByteString codes = ClaimedVerdict.of(both.getBlock()).codes();
        List<String> writes = new ArrayList<>();
        both.getPrivateDataMapMap().forEach((index, sets) -> {
            if (codes.byteAt(index.intValue()) == TxValidationCode.VALID_VALUE) {
                sets.getNsPvtRwsetList().stream()
                        .flatMap(chaincode -> chaincode.getCollectionPvtRwsetList().stream())
                        .forEach(set -> Invocation.parse(set.getRwset(), KVRWSet.parser())
                                .getWritesList()
                                .forEach(write -> writes.add(index + " " + set.getCollectionName() + " "
                                        + write.getKey() + "=" + Texts.of(write.getValue()))));
            }
        });
        return writes.stream().sorted().toList();
    }
}
