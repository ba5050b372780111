package dev.grapevine.cli.reads;

import static dev.grapevine.cli.reads.RelayChaincode.NAME;
import static dev.grapevine.cli.reads.Workload.KEY;
import static dev.grapevine.cli.reads.Workload.SECRET;
import static dev.grapevine.cli.reads.Workload.SELECTOR;

import com.google.common.collect.Lists;
import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import dev.grapevine.cli.reads.Outcome.Refusal;
import dev.grapevine.proto.state.Conflicts;
import dev.grapevine.proto.state.QueryResults;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockchainInfo;
import org.hyperledger.fabric.protos.common.Config;
import org.hyperledger.fabric.protos.peer.ProcessedTransaction;
import org.hyperledger.fabric.protos.peer.Response;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryApprovedChaincodeDefinitionArgs;
import org.hyperledger.fabric.protos.peer.lifecycle.QueryChaincodeDefinitionArgs;

/** The functions of the chaincodes that are part of the peer. */
final class SystemChaincodeReads {
    /**
     * These errors say that something does not exist, so they are answers. An unknown block hash is left out, because a peer cannot know the
     * hashes before its snapshot, and must use Fabric's text.
     */
    static final Pattern ABSENT =
            Pattern.compile("no such (transaction|block number)|has no transaction|there is no key|is not defined");

    static final Set<Need> OF_ALL_REASONS = Set.of(Need.CODES, Need.OLD_BLOCKS, Need.OLD_REASONS);

    private static final String CHANNEL = Testbed.CHANNEL.name();
    private static final Set<Need> OF_CHAIN = Set.of(Need.CHAIN);
    private static final Set<Need> OF_STATE = Set.of(Need.STATE);
    private static final Set<Need> OF_PRIVATE_DATA = Set.of(Need.STATE, Need.PRIVATE_DATA);
    private static final Set<Need> OF_HISTORY = Set.of(Need.STATE, Need.HISTORY);
    private static final Set<Need> OF_APPROVAL = Set.of(Need.STATE, Need.APPROVAL);

    /** Extracts what healthy peers have in common from a function's result. */
    private interface View {
        Object of(ByteString result) throws InvalidProtocolBufferException, Refusal;
    }

    private SystemChaincodeReads() {}

    static List<Read> all(Scene scene) {
        List<Read> reads = new ArrayList<>(ofState());
        reads.addAll(ofDefinitions());
        scene.spans().forEach(span -> reads.addAll(ofBlocks(scene, span)));
        View chain = result -> BlockchainInfo.parseFrom(result).toBuilder()
                .clearBootstrappingSnapshotInfo()
                .build();
        View conflicts = result -> {
            requireWholeCount(Conflicts.parseFrom(result).getFirstBlock());
            return result;
        };
        reads.addAll(List.of(
                read("grapevine GetConflicts", "", OF_ALL_REASONS, conflicts, 0, 10),
                read("qscc GetChainInfo", "", OF_CHAIN, chain, CHANNEL),
                read("cscc GetConfigBlock", "", Set.of(Need.CHAIN, Need.OLD_BLOCKS), Block::parseFrom, CHANNEL),
                read(
                        "cscc GetChannelConfig",
                        "",
                        OF_CHAIN,
                        result -> Config.parseFrom(result).hashCode(),
                        CHANNEL),
                read("lscc GetChaincodes", "", OF_CHAIN, result -> result)));
        return reads;
    }

    /** A count of conflicts that begins after the genesis block says so, which is as good as a refusal. */
    static void requireWholeCount(long first) throws Refusal {
        if (first > 0) {
            throw new Refusal("the count begins at block " + first);
        }
    }

    private static List<Read> ofBlocks(Scene scene, Scene.Span span) {
        long number = span.valid().place().block();
        String invalid = span.invalid().id();
        View transaction =
                result -> ProcessedTransaction.parseFrom(result).getValidationCode() + " " + Texts.digest(result);

        return List.of(
                read("qscc GetBlockByNumber", span.name(), span.needs(), Block::parseFrom, CHANNEL, number),
                read("qscc GetBlockByHash", span.name(), span.needs(), Block::parseFrom, CHANNEL, scene.hash(number)),
                read(
                        "qscc GetBlockByTxID",
                        span.name(),
                        span.needs(),
                        Block::parseFrom,
                        CHANNEL,
                        span.valid().id()),
                read("qscc GetTransactionByID", span.name(), span.needs(), transaction, CHANNEL, invalid),
                read("grapevine ExplainTransaction", span.name(), span.needsWithReasons(), result -> result, invalid));
    }

    private static List<Read> ofState() {
        View page = result -> QueryResults.parseFrom(result).getKeysList();
        return List.of(
                state("GetState", OF_STATE, KEY),
                state("GetStateByRange", OF_STATE, "", Workload.END),
                state("GetHistoryForKey", OF_HISTORY, KEY),
                read("grapevine GetHistoryForKey", "older", OF_HISTORY, result -> result, NAME, KEY, "5:0"),
                state("GetPrivateDataHash", OF_STATE, SECRET, KEY),
                state("GetPrivateData", OF_PRIVATE_DATA, SECRET, KEY),
                state("GetPrivateDataEntry", OF_PRIVATE_DATA, SECRET, KEY),
                state("GetPrivateDataByRange", OF_PRIVATE_DATA, SECRET, "", ""),
                read("grapevine GetQueryResult", "", OF_STATE, page, NAME, SELECTOR, 10, ""),
                read("grapevine GetPrivateDataQueryResult", "", OF_PRIVATE_DATA, page, NAME, SECRET, SELECTOR, 10, ""));
    }

    private static List<Read> ofDefinitions() {
        return List.of(
                lifecycle(
                        "QueryChaincodeDefinition",
                        OF_STATE,
                        QueryChaincodeDefinitionArgs.newBuilder().setName(NAME)),
                lifecycle("QueryChaincodeDefinitions", OF_STATE, Empty.newBuilder()),
                lifecycle("CheckCommitReadiness", OF_STATE, Workload.definition(2)),
                lifecycle(
                        "QueryApprovedChaincodeDefinition",
                        OF_APPROVAL,
                        QueryApprovedChaincodeDefinitionArgs.newBuilder().setName(NAME)),
                lifecycle("QueryApprovedChaincodeDefinitions", OF_APPROVAL, Empty.newBuilder()));
    }

    private static Read lifecycle(String function, Set<Need> needs, Message.Builder argument) {
        return read(
                "_lifecycle " + function,
                "",
                needs,
                result -> result,
                argument.build().toByteString());
    }

    private static Read state(String function, Set<Need> needs, String... arguments) {
        return read(
                "grapevine " + function,
                "",
                needs,
                result -> result,
                Lists.asList(NAME, arguments).toArray());
    }

    /** @param way the chaincode and the function */
    private static Read read(String way, String detail, Set<Need> needs, View view, Object... arguments) {
        int space = way.indexOf(' ');
        List<ByteString> input = Lists.<Object>asList(way.substring(space + 1), arguments).stream()
                .map(argument -> argument instanceof ByteString bytes ? bytes : Texts.bytes(argument.toString()))
                .toList();
        return Read.of(way, detail, needs, node -> {
            Response response =
                    node.send(node.proposal(way.substring(0, space), input)).getResponse();
            if (response.getStatus() == 200) {
                return view.of(response.getPayload());
            } else if (ABSENT.matcher(response.getMessage()).find()) {
                return response.getMessage();
            }
            throw new Refusal(response.getMessage());
        });
    }
}
