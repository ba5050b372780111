package dev.grapevine.ledger.definition;

import com.google.protobuf.ByteString;
import dev.grapevine.base.cache.DigestCache;
import dev.grapevine.crypto.config.ChannelConfig;
import dev.grapevine.ledger.form.UndecidableException;
import dev.grapevine.ledger.state.Space;
import dev.grapevine.ledger.state.StateEntry;
import dev.grapevine.ledger.state.WorldState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import org.hyperledger.fabric.protos.common.MSPPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * The chaincodes that are defined in the state before a block, under one configuration of the channel. Definitions are read from the state
 * once and cached until the state {@linkplain #forget changes}. One thread at a time.
 */
public final class Definitions {
    /** The validation that comes with Fabric. Others are programs that each peer's operator adds. */
    private static final ByteString BUILT_IN_PLUGIN = ByteString.copyFromUtf8("vscc");

    private static final ByteString OF_ORGANISATION = ByteString.copyFromUtf8(DefinitionKeys.IMPLICIT);

    private final StoredDefinitions stored;
    private final BuiltInPolicies builtIn;

    /** Only the channel's organisations can add to the defined chaincodes. */
    private final Map<ByteString, Definition> defined;

    /** Any client can make up names. */
    private DigestCache<Boolean> undefined = new DigestCache<>();

    public Definitions(WorldState state, ChannelConfig config) {
        this(state::get, config, new HashMap<>());
    }

    /**
     * Reads the definitions through a function, which returns null for a key that does not exist.
     *
     * @param defined the definitions that were read already. Readers of the same definitions and configuration may share a concurrent map
     */
    public Definitions(
            BiFunction<Space, ByteString, @Nullable StateEntry> entries,
            ChannelConfig config,
            Map<ByteString, Definition> defined) {
        this.defined = defined;
        this.stored = StoredDefinitions.of(entries);
        this.builtIn = new BuiltInPolicies(config);
    }

    /** Whether definitions are among the keys of this space. */
    public static boolean areIn(Space space) {
        return space.equals(DefinitionKeys.SPACE) || space.equals(DefinitionKeys.LEGACY_SPACE);
    }

    /** To be called when a committed block has changed keys of such a space. */
    public void forget() {
        defined.clear();
        undefined = new DigestCache<>();
    }

    /**
     * The policy of a chaincode: a serialised protos.ApplicationPolicy.
     *
     * @return empty if the chaincode is not defined, or so that no transaction of it can be valid
     * @throws UndecidableException if its definition cannot be read or demands a validation plugin other than Fabric's own
     */
    public Optional<ByteString> policy(ByteString chaincode) {
        Optional<Definition> definition = find(chaincode)
                .filter(found -> !found.plugin().isEmpty() && !found.policy().isEmpty());
        definition.filter(found -> !found.plugin().equals(BUILT_IN_PLUGIN)).ifPresent(found -> {
            throw new UndecidableException(
                    "chaincode '" + chaincode.toStringUtf8() + "' requires the validation plugin '"
                            + found.plugin().toStringUtf8() + "', and this peer has only '"
                            + BUILT_IN_PLUGIN.toStringUtf8() + "'; use a Go peer with that plugin for this channel");
        });
        return definition.map(Definition::policy);
    }

    /**
     * The policy of a collection.
     *
     * @return that of its chaincode if it has none, which is empty text; nothing at all if there is no such collection
     */
    public Optional<ByteString> policy(Space collection) {
        Optional<Definition> definition = find(collection.namespace());
        if (definition.isEmpty() || definition.get().legacy()) {
            return Optional.of(ByteString.EMPTY);
        }
        return isOfOrganisation(collection)
                ? builtIn.ofOrganisation(organisation(collection))
                : explicit(definition.get(), collection).map(Definition.Collection::policy);
    }

    /** Whether there is such a collection; every chaincode has one for each organisation of the channel. */
    public boolean exists(Space collection) {
        Optional<Definition> definition = find(collection.namespace());
        return definition.flatMap(found -> explicit(found, collection)).isPresent()
                || (definition.filter(found -> !found.legacy()).isPresent()
                        && isOfOrganisation(collection)
                        && policy(collection).isPresent());
    }

    /** The principals whose peers may have the data of a collection; none if there is no such collection. */
    public List<MSPPrincipal> members(Space collection) {
        return collection(collection).map(Definition.Collection::members).orElse(List.of());
    }

    /** Blocks after which a key of the collection is removed, unsigned; 0 for never. */
    public long blocksToLive(Space collection) {
        return isOfOrganisation(collection)
                ? 0
                : collection(collection)
                        .map(Definition.Collection::blocksToLive)
                        .orElse(0L);
    }

    /** The definition of a collection, also of one that each chaincode has for an organisation of the channel; empty if there is none. */
    public Optional<Definition.Collection> collection(Space collection) {
        if (isOfOrganisation(collection)) {
            return Optional.of(collection)
                    .filter(this::exists)
                    .map(implicit -> builtIn.collection(organisation(implicit)));
        }
        return find(collection.namespace()).flatMap(definition -> explicit(definition, collection));
    }

    /** Whether a collection is the implicit one of an organisation. */
    public static boolean isOfOrganisation(Space collection) {
        return collection.collection().startsWith(OF_ORGANISATION);
    }

    private static ByteString organisation(Space collection) {
        return collection.collection().substring(OF_ORGANISATION.size());
    }

    private static Optional<Definition.Collection> explicit(Definition definition, Space collection) {
        return Optional.ofNullable(definition.collections().get(collection.collection()));
    }

    /**
     * The definition of a chaincode. That of the lifecycle itself follows from the channel's configuration.
     *
     * @throws UndecidableException if it cannot be read
     */
    public Optional<Definition> find(ByteString chaincode) {
        Definition known = defined.get(chaincode);
        if (known != null || undefined.get(chaincode) != null) {
            return Optional.ofNullable(known);
        }
        Optional<Definition> found = chaincode.equals(DefinitionKeys.SPACE.namespace())
                ? Optional.of(new Definition("1", BUILT_IN_PLUGIN, builtIn.ofLifecycle(), false, Map.of()))
                : stored.find(chaincode);
        found.ifPresentOrElse(
                definition -> defined.put(ByteString.copyFrom(chaincode.toByteArray()), definition),
                () -> undefined.put(chaincode, true, 0));
        return found;
    }
}
