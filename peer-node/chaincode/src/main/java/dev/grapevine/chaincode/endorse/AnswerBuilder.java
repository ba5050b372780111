package dev.grapevine.chaincode.endorse;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.large.Ropes;
import dev.grapevine.chaincode.definition.ChaincodeCollections;
import dev.grapevine.chaincode.definition.ChaincodeCollections.OwnCollection;
import dev.grapevine.chaincode.definition.StoredDefinition;
import dev.grapevine.chaincode.proposal.EndorsingChannel;
import dev.grapevine.chaincode.proposal.UnpackedProposal;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.privatedata.PrivateWriteSet;
import dev.grapevine.ledger.simulator.EndorsementException;
import dev.grapevine.ledger.simulator.Interest;
import dev.grapevine.ledger.simulator.Simulator;
import dev.grapevine.proto.BoundedParser;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hyperledger.fabric.protos.peer.ChaincodeAction;
import org.hyperledger.fabric.protos.peer.ChaincodeEvent;
import org.hyperledger.fabric.protos.peer.ChaincodeID;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import org.hyperledger.fabric.protos.peer.CollectionConfigPackage;
import org.hyperledger.fabric.protos.peer.ProposalResponsePayload;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.StaticCollectionConfig;
import org.jspecify.annotations.Nullable;

/**
 * Makes the answer to a proposal out of what its chaincode said last and what was read and written meanwhile.
 *
 * @param version of the chaincode, as endorsements name it
 */
record AnswerBuilder(UnpackedProposal call, Purpose purpose, String version, OwnCollection ownCollection) {
    /** The version that all system chaincodes go by. */
    static final String SYSTEM_VERSION = "syscc";

    private static final int REFUSED = 400;
    private static final int FAILED = 500;

    private static final Set<ByteString> SYSTEM = Set.of(DefinitionKeys.NAMESPACE, DefinitionKeys.LEGACY);

    /** The answer of a system chaincode that reads and writes no state. */
    static Answer ofSystemChaincode(UnpackedProposal call, Response response) {
        AnswerBuilder builder =
                new AnswerBuilder(call, Purpose.ENDORSEMENT, SYSTEM_VERSION, new OwnCollection("", 0, 0));
        return builder.build(response, ByteString.EMPTY, ByteString.EMPTY, Optional.empty(), List.of());
    }

    /** @throws EndorsementException if the chaincode's last message is an error or no response */
    Answer build(
            ChaincodeMessage last,
            @Nullable EndorsingChannel channel,
            @Nullable Simulator simulator,
            boolean isAbandoned) {
        if (last.getType() == ChaincodeMessage.Type.ERROR) {
            throw new EndorsementException("error in simulation: transaction returned with failure: "
                    + last.getPayload().toStringUtf8());
        }
        Response response = response(last.getPayload());
        if (purpose == Purpose.EVALUATION && response.getStatus() < REFUSED) {
            return new Answer(response, Optional.empty(), false, Optional.empty(), List.of());
        }
        if (channel == null || simulator == null) {
            return build(response, ByteString.EMPTY, ByteString.EMPTY, Optional.empty(), List.of());
        }
        if (isAbandoned && response.getStatus() < REFUSED) {
            return Answer.ABANDONED;
        }
        ByteString event = response.getStatus() < REFUSED && last.hasChaincodeEvent()
                ? event(last.getChaincodeEvent())
                : ByteString.EMPTY;
        return build(response, simulator.results(), event, Optional.of(simulator), privateData(channel, simulator));
    }

    private Response response(ByteString payload) {
        try {
            return BoundedParser.parse(payload, Response.getDefaultInstance());
        } catch (InvalidProtocolBufferException e) {
            throw new EndorsementException("error in simulation: failed to unmarshal response for transaction "
                    + call.transactionId() + ": " + e.getMessage());
        }
    }

    private ByteString event(ChaincodeEvent said) {
        return ChaincodeEvent.newBuilder()
                .setChaincodeId(call.chaincode())
                .setTxId(call.transactionId())
                .setEventName(said.getEventName())
                .setPayload(said.getPayload())
                .build()
                .toByteString();
    }

    private Answer build(
            Response response,
            ByteString results,
            ByteString event,
            Optional<Simulator> simulator,
            List<PrivateWriteSet> privateData) {
        int status = response.getStatus();
        boolean bare = (status >= REFUSED && status < FAILED) || (call.channel().isEmpty() && status < FAILED);
        if (bare) {
            return new Answer(response, Optional.empty(), false, Optional.empty(), privateData);
        }
        ChaincodeAction action = ChaincodeAction.newBuilder()
                .setResults(results)
                .setEvents(event)
                .setResponse(response)
                .setChaincodeId(
                        ChaincodeID.newBuilder().setName(call.chaincode()).setVersion(version))
                .build();
        ByteString payload = Ropes.of(ProposalResponsePayload.newBuilder()
                .setProposalHash(call.hash())
                .setExtension(Ropes.of(action))
                .build());
        return new Answer(
                response,
                Optional.of(payload),
                status < REFUSED,
                simulator.map(done -> Interest.of(done, SYSTEM)),
                privateData);
    }

    private List<PrivateWriteSet> privateData(EndorsingChannel channel, Simulator simulator) {
        return PrivateWriteSet.split(
                ByteString.copyFromUtf8(call.transactionId()),
                simulator.privateResults(),
                simulator.moment().height(),
                chaincode -> collections(chaincode, channel, simulator));
    }

    private List<StaticCollectionConfig> collections(String chaincode, EndorsingChannel channel, Simulator simulator) {
        CollectionConfigPackage defined = StoredDefinition.of(chaincode, simulator.moment())
                .map(definition -> definition.parameters().collections())
                .orElse(CollectionConfigPackage.getDefaultInstance());
        return ChaincodeCollections.of(defined, channel.config(), ownCollection).all();
    }
}
