package dev.grapevine.migration.takeover;

import com.google.protobuf.ByteString;
import dev.grapevine.crypto.BlockHash;
import dev.grapevine.crypto.config.ApplicationSection;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.crypto.sign.SignatureProvider;
import dev.grapevine.crypto.wire.Fields;
import dev.grapevine.crypto.wire.MessageType;
import dev.grapevine.ledger.definition.DefinitionKeys;
import dev.grapevine.ledger.form.KeyAccess;
import dev.grapevine.ledger.form.ReadWriteSet;
import dev.grapevine.ledger.form.TransactionParser;
import dev.grapevine.ledger.snapshot.Snapshot;
import dev.grapevine.ledger.state.KeyCursor;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.WorldState;
import dev.grapevine.proto.ChannelId;
import dev.grapevine.proto.Verdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hyperledger.fabric.protos.common.Block;
import org.hyperledger.fabric.protos.common.BlockHeader;
import org.hyperledger.fabric.protos.common.BlockMetadataIndex;
import org.hyperledger.fabric.protos.peer.ChaincodeData;
import org.hyperledger.fabric.protos.peer.TxValidationCode;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeEndorsementInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.ChaincodeValidationInfo;
import org.hyperledger.fabric.protos.peer.lifecycle.StateData;

/**
 * Follows the configurations and chaincode definitions along a Go peer's chain, to find the features that Grapevine lacks. It trusts the Go
 * peer's validation codes and verifies no signature.
 */
final class ChainReview {
    private static final Pattern DEFINITION_FIELD =
            Pattern.compile("namespaces/fields/([^/]+)/(ValidationInfo|EndorsementInfo)");

    private static final String OLD_CAPABILITIES = "the application capabilities are older than V2_0";
    private static final String UNSUPPORTED = "the configuration is not supported";

    private final ChannelId channel;
    /** The first affected block of each feature that Grapevine cannot validate. */
    private final Map<String, Long> encountered = new LinkedHashMap<>();

    private final Map<String, String> validationFeatures = new HashMap<>();
    private final Map<String, String> endorsementPlugins = new TreeMap<>();
    private final Set<String> ofLifecycle = new HashSet<>();
    private final Set<String> legacy = new TreeSet<>();
    private List<String> configurationFeatures = List.of();
    private long height;
    private ByteString lastHash = ByteString.EMPTY;

    ChainReview(ChannelId channel) {
        this.channel = channel;
    }

    long height() {
        return height;
    }

    /** Begins with a snapshot in place of the genesis block. */
    void start(Snapshot snapshot) throws IOException {
        height = snapshot.metadata().last().number() + 1;
        lastHash = snapshot.metadata().last().hash();
        snapshot.publicState(row -> {
            if (row.space().isEmpty() && row.key().equals(Space.CONFIGURATION_KEY)) {
                configure(row.entry().value());
            } else {
                written(row.space(), row.key(), row.entry().value());
            }
        });
    }

    /** Begins with a ledger's state in place of the genesis block. */
    void start(WorldState state, long stateHeight) throws IOException {
        height = stateHeight;
        configure(Objects.requireNonNull(state.get(Space.CHANNEL, Space.CONFIGURATION_KEY))
                .value());
        for (ByteString namespace : List.of(DefinitionKeys.NAMESPACE, DefinitionKeys.LEGACY)) {
            try (KeyCursor keys = state.scan(namespace, ByteString.EMPTY, ByteString.EMPTY)) {
                while (keys.next()) {
                    written(namespace, keys.key(), keys.value());
                }
            }
        }
    }

    /** Reviews the next block, and throws if a takeover would stop copying at it. */
    void add(Block block) throws IOException {
        BlockHeader header = block.getHeader();
        if (header.getNumber() != height
                || (height > 0 && !header.getPreviousHash().equals(lastHash))
                || !header.getDataHash().equals(BlockHash.ofData(block))) {
            throw new IOException("block " + height + " is missing or damaged");
        }
        List<ByteString> entries = block.getData().getDataList();
        Optional<ByteString> configuration = entries.size() == 1 ? configuration(entries.get(0)) : Optional.empty();
        if (configuration.isPresent()) {
            configure(configuration.get());
        } else {
            configurationFeatures.forEach(this::encounter);
            ByteString codes = codes(block);
            for (int i = 0; i < Math.min(entries.size(), codes.size()); i++) {
                if (codes.byteAt(i) == TxValidationCode.VALID_VALUE) {
                    apply(entries.get(i));
                }
            }
        }
        lastHash = BlockHash.ofHeader(header);
        height++;
    }

    private Optional<ByteString> configuration(ByteString entry) {
        return height == 0
                ? TransactionParser.genesisConfiguration(entry)
                : Optional.ofNullable(TransactionParser.parse(entry).configuration());
    }

    static ByteString codes(Block block) {
        int index = BlockMetadataIndex.TRANSACTIONS_FILTER_VALUE;
        return block.getMetadata().getMetadataCount() > index
                ? block.getMetadata().getMetadata(index)
                : ByteString.EMPTY;
    }

    private void configure(ByteString envelope) throws IOException {
        Verdict<ChannelConfig> config = ChannelConfig.of(
                channel, ChannelConfig.parseEnvelope(envelope).getConfig(), SignatureProvider.bouncyCastle());
        List<String> features = new ArrayList<>();
        if (config.isAccepted()) {
            ApplicationSection application = config.value().application();
            if (!application.capabilities().hasValidationOf20()) {
                features.add(OLD_CAPABILITIES);
            }
            config.value().msps().unusable().ifPresent(why -> features.add(UNSUPPORTED + " (" + why.detail() + ")"));
        } else {
            features.add(UNSUPPORTED + " (" + config.rejection().detail() + ")");
            // The other features matter only once a transaction follows.
            features.forEach(this::encounter);
        }
        configurationFeatures = features;
    }

    private void apply(ByteString transaction) throws IOException {
        for (ReadWriteSet.Namespace namespace : TransactionParser.changes(transaction)
                .map(ReadWriteSet::namespaces)
                .orElse(List.of())) {
            for (KeyAccess.Write write : namespace.publicKeys().writes()) {
                written(namespace.name(), write.key(), write.value());
            }
        }
    }

    private void written(ByteString namespace, ByteString key, ByteString value) throws IOException {
        if (namespace.equals(DefinitionKeys.NAMESPACE)) {
            Matcher field = DEFINITION_FIELD.matcher(key.toStringUtf8());
            if (field.matches()) {
                define(
                        field.group(1),
                        field.group(2),
                        StateData.parseFrom(value).getBytes());
            }
        } else if (namespace.equals(DefinitionKeys.LEGACY)) {
            String name = key.toStringUtf8();
            if (!name.endsWith("~collection") && !ofLifecycle.contains(name)) {
                legacy.add(name);
                validatedBy(name, legacyPlugin(value));
            }
        }
    }

    private static String legacyPlugin(ByteString definition) {
        Fields data = Fields.read(MessageType.unparsed(ChaincodeData.getDescriptor()), definition);
        return data == null ? "" : data.bytes(ChaincodeData.VSCC_FIELD_NUMBER).toStringUtf8();
    }

    private void define(String name, String field, ByteString info) throws IOException {
        ofLifecycle.add(name);
        legacy.remove(name);
        if (field.equals(DefinitionKeys.Field.VALIDATION_INFO.text())) {
            validatedBy(name, ChaincodeValidationInfo.parseFrom(info).getValidationPlugin());
        } else {
            endorsementPlugins.put(
                    name, ChaincodeEndorsementInfo.parseFrom(info).getEndorsementPlugin());
            endorsementPlugins.remove(name, "escc");
        }
    }

    private void validatedBy(String chaincode, String plugin) {
        if (plugin.isEmpty() || plugin.equals("vscc")) {
            validationFeatures.remove(chaincode);
        } else {
            String feature = "chaincode " + chaincode + " has the validation plugin " + plugin;
            validationFeatures.put(chaincode, feature);
            encounter(feature);
        }
    }

    private void encounter(String feature) {
        encountered.putIfAbsent(feature, height);
    }

    ChannelSurvey result(boolean paused, Optional<String> failure, Optional<String> damage) {
        configurationFeatures.forEach(this::encounter);
        Set<String> inForce = new HashSet<>(configurationFeatures);
        inForce.addAll(validationFeatures.values());
        List<ChannelSurvey.Feature> unvalidated = new ArrayList<>();
        List<ChannelSurvey.Feature> trusted = new ArrayList<>();
        encountered.forEach((description, first) -> {
            if (description.startsWith(UNSUPPORTED)) {
                unvalidated.add(new ChannelSurvey.Feature(description, first, inForce.contains(description)));
            } else if (inForce.contains(description)) {
                // The Go peer's codes cover the blocks that it has.
                unvalidated.add(new ChannelSurvey.Feature(description, height, true));
            } else {
                trusted.add(new ChannelSurvey.Feature(description, first, false));
            }
        });
        return new ChannelSurvey(
                channel, paused, height, failure, damage, unvalidated, legacy, endorsementPlugins, trusted);
    }
}
