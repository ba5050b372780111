package dev.grapevine.cli.dev;

import com.google.common.base.Preconditions;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.base.yaml.YamlText;
import dev.grapevine.cli.console.CommandFailure;
import dev.grapevine.cli.console.Input;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.devnet.DevOrganisation;
import dev.grapevine.ledger.state.StateDatabase;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the YAML file that describes a development network. Its paths are relative to the file, and an unknown key is an error. */
record NetworkFile(Path file, boolean sideEffects) {
    static final List<String> ORGANISATION_KEYS = List.of("mspId", "domain", "peers");

    /** One of the builder's methods that add a client. */
    interface Users {
        void add(String name, String organisation, Map<String, String> attributes);
    }

    void applyTo(DevNetworkBuilder builder) {
        Item root = parse();
        if (FabloFile.recognises(file, root)) {
            new FabloFile(this, root).applyTo(builder);
            return;
        }
        Map<String, Item> top = root.members(
                "organisations",
                "ordererDomain",
                "channels",
                "users",
                "enroll",
                "registrars",
                "contracts",
                "stateDatabase");
        top.forEach((key, item) -> {
            switch (key) {
                case "organisations" -> builder.organisations(organisations(item));
                case "ordererDomain" -> builder.ordererDomain(item.text());
                case "channels" -> item.members().forEach((name, members) -> builder.channel(name, members.texts()));
                case "users" -> item.members().forEach((name, attributes) -> addUser(builder::user, name, attributes));
                case "enroll" ->
                    item.members().forEach((name, attributes) -> addUser(builder::enroll, name, attributes));
                case "registrars" -> item.members().forEach((name, secret) -> addRegistrar(builder, name, secret));
                case "contracts" ->
                    item.members().forEach((name, contract) -> builder.contract(contract(name, contract)));
                default -> builder.stateDatabase(database(item));
            }
        });
    }

    private Item parse() {
        ByteString content = Input.read(file);
        try {
            boolean isJson = file.toString().endsWith(".json");
            return new Item(
                    isJson ? GoJson.parse(file.toString(), content).asTyped() : YamlText.parse(content),
                    file.toString());
        } catch (JsonException e) {
            throw new CommandFailure(Printable.reason(e));
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(file + " " + e.getMessage());
        }
    }

    /** Reads a list of names, or a mapping of names to their settings. */
    private static List<DevOrganisation> organisations(Item item) {
        if (!(item.value() instanceof Map<?, ?>)) {
            return Stream.of(item.texts()).map(DevOrganisation::named).toList();
        }
        List<DevOrganisation> organisations = new ArrayList<>();
        item.members()
                .forEach((name, settings) -> organisations.add(organisation(
                        name,
                        Maps.transformValues(settings.members(ORGANISATION_KEYS.toArray(String[]::new)), Item::text))));
        return organisations;
    }

    /** @param settings has only {@link #ORGANISATION_KEYS} */
    static DevOrganisation organisation(String name, Map<String, String> settings) {
        DevOrganisation organisation = DevOrganisation.named(name);
        for (Map.Entry<String, String> setting : settings.entrySet()) {
            String value = setting.getValue();
            organisation = switch (setting.getKey()) {
                case "mspId" -> organisation.withMspId(value);
                case "domain" -> organisation.withDomain(value);
                default -> {
                    Preconditions.checkArgument(
                            value.matches("[0-9]{1,9}"), "'%s' is not a number of peers for %s", value, name);
                    yield organisation.withPeers(Integer.parseInt(value));
                }
            };
        }
        return organisation;
    }

    static StateDatabase database(Item item) {
        return switch (item.text().toLowerCase(Locale.ROOT)) {
            case "couchdb" -> StateDatabase.COUCHDB;
            case "leveldb", "goleveldb" -> StateDatabase.LEVELDB;
            default -> throw item.error("must be couchdb or leveldb");
        };
    }

    /** Returns the position of the sign that separates a user's name from the organisation. */
    private static int separator(String name, Item item) {
        int at = name.lastIndexOf('@');
        if (at < 0) {
            throw item.error("names no organisation; write it like alice@Org1");
        }
        return at;
    }

    private static void addRegistrar(DevNetworkBuilder builder, String name, Item secret) {
        int at = separator(name, secret);
        builder.registrar(name.substring(0, at), name.substring(at + 1), secret.text());
    }

    private static void addUser(Users users, String name, Item attributes) {
        int at = separator(name, attributes);
        users.add(
                name.substring(0, at), name.substring(at + 1), Maps.transformValues(attributes.members(), Item::text));
    }

    private DevContract contract(String name, Item item) {
        Map<String, Item> settings = item.members(
                "directory", "policy", "collections", "channels", "debug", "initRequired", "firstCall", "sideEffects");
        Item directory = settings.remove("directory");
        if (directory == null) {
            throw item.error("has no directory");
        }
        DevContract contract = contractIn(name, directory.text());
        for (Map.Entry<String, Item> setting : settings.entrySet()) {
            Item value = setting.getValue();
            contract = switch (setting.getKey()) {
                case "policy" -> contract.withPolicy(value.text());
                case "collections" -> contract.withCollections(file.resolveSibling(value.text()));
                case "channels" -> contract.withChannels(value.texts());
                case "initRequired" -> value.flag() ? contract.withInitRequired() : contract;
                case "sideEffects" -> value.flag() ? contract.withSideEffects() : contract;
                case "firstCall" -> withFirstCall(contract, List.of(value.texts()));
                default -> value.flag() ? contract.withDebugger() : contract;
            };
        }
        return contract;
    }

    DevContract contractIn(String name, String directory) {
        DevContract contract = DevContract.ofDirectory(name, file.resolveSibling(directory));
        return sideEffects ? contract.withSideEffects() : contract;
    }

    /** Adds a call that consists of a function and its arguments. An empty list stands for no call. */
    static DevContract withFirstCall(DevContract contract, List<String> call) {
        return call.isEmpty()
                ? contract
                : contract.withFirstCall(call.get(0), call.stream().skip(1).toArray(String[]::new));
    }

    /** A value, and its place in the file. A key without a value counts as an empty list or mapping. */
    record Item(@Nullable Object value, String place) {
        /** @param allowed the possible keys; none allows any */
        Map<String, Item> members(String... allowed) {
            if (!(Objects.requireNonNullElse(value, Map.of()) instanceof Map<?, ?> mapping)) {
                throw error("must be a mapping of names to values");
            }
            Map<String, Item> members = new LinkedHashMap<>();
            mapping.forEach((key, content) -> {
                Item member = new Item(content, place + ": " + key);
                if (allowed.length > 0 && !List.of(allowed).contains(String.valueOf(key))) {
                    throw member.error("is not a known key; the keys are " + String.join(", ", allowed));
                }
                members.put(String.valueOf(key), member);
            });
            return members;
        }

        /** Returns a member, which has no value if it is absent. */
        Item get(String key) {
            return members().getOrDefault(key, new Item(null, place + ": " + key));
        }

        List<Item> elements() {
            if (Objects.requireNonNullElse(value, List.of()) instanceof List<?> list) {
                return IntStream.range(0, list.size())
                        .mapToObj(index -> new Item(list.get(index), place + ": element " + (index + 1)))
                        .toList();
            }
            throw error("must be a list, such as [one, two]");
        }

        String[] texts() {
            return elements().stream().map(Item::text).toArray(String[]::new);
        }

        String textOr(String absent) {
            return value == null || value.equals("") ? absent : text();
        }

        String text() {
            if (value instanceof String text) {
                return text;
            }
            throw error(value == null ? "is missing" : "must be a text");
        }

        boolean flag() {
            return YamlText.flag(text()).orElseThrow(() -> error("must be true or false"));
        }

        CommandFailure error(String predicate) {
            return new CommandFailure(place + " " + predicate);
        }
    }
}
