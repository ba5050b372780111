package dev.grapevine.devnet.ca;

import com.google.protobuf.ByteString;
import dev.grapevine.base.files.DurableDirectories;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.launch.JsonText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The identities and affiliations of one CA, as its two files have them at the start of a request.
 *
 * <p>One file lies with the ledgers, so it is reset, saved and restored with them. The other lies with the keys, and has every
 * entry. An entry that only the second file has stays valid, so a filled wallet keeps working, but it does not make a new
 * registration of its name a duplicate.
 */
final class Registry {
    /** The entries of one file. */
    private static final class Entries {
        private final DurableFile file;
        private final Map<String, Registration> identities = new LinkedHashMap<>();
        private final Set<String> affiliations = new TreeSet<>();

        Entries(Path path) {
            file = new DurableFile(path);
        }

        /** Reads the file, and returns whether it exists. */
        boolean read() throws IOException {
            Optional<byte[]> content = file.read();
            if (content.isPresent()) {
                GoJson stored = GoJson.parse(file.toString(), ByteString.copyFrom(content.get()));
                for (GoJson identity : stored.field("identities").elements()) {
                    identities.put(identity.field("id").string(), Registration.read(identity));
                }
                for (GoJson affiliation : stored.field("affiliations").elements()) {
                    affiliations.add(affiliation.string());
                }
            }
            return content.isPresent();
        }

        void write() throws IOException {
            DurableDirectories.create(file.path().resolveSibling(""));
            file.replace(JsonText.of(Map.of(
                    "identities",
                    identities.values().stream().map(Registration::stored).toList(),
                    "affiliations",
                    List.copyOf(affiliations))));
        }
    }

    private final Entries current;
    private final Entries all;
    private boolean changed;

    /** @param defaults the affiliations of a new CA */
    Registry(Path withLedgers, Path withKeys, List<String> defaults) throws IOException {
        current = new Entries(withLedgers);
        all = new Entries(withKeys);
        try {
            all.read();
            if (!current.read()) {
                Registration admin = Registration.bootstrap();
                current.identities.put(admin.id(), admin);
                current.affiliations.addAll(defaults);
            }
        } catch (JsonException e) {
            throw new IOException(
                    "the registrations are damaged, and deleting the file discards them: " + e.getMessage(), e);
        }
        all.identities.replaceAll((id, earlier) -> earlier.withEnrollments(0, earlier.maxEnrollments()));
        all.identities.putAll(current.identities);
        all.affiliations.addAll(current.affiliations);
    }

    Optional<Registration> find(String id) {
        return Optional.ofNullable(all.identities.get(id));
    }

    Registration identity(String id) throws Refusal {
        return find(id).orElseThrow(() -> Refusal.missing("User", id));
    }

    List<Registration> identities() {
        return List.copyOf(all.identities.values());
    }

    boolean isIdentityTaken(String id) {
        return current.identities.containsKey(id);
    }

    void put(Registration identity) {
        current.identities.put(identity.id(), identity);
        all.identities.put(identity.id(), identity);
        changed = true;
    }

    /** Adds an identity that an application may still register itself. */
    void offer(Registration identity) {
        if (!isIdentityTaken(identity.id())) {
            all.identities.put(identity.id(), identity);
            changed = true;
        }
    }

    void remove(Registration identity) {
        current.identities.remove(identity.id());
        all.identities.remove(identity.id());
        changed = true;
    }

    /** Returns whether an affiliation is another one or lies below it. The empty affiliation is the root. */
    static boolean isWithin(String affiliation, String top) {
        return top.isEmpty() || affiliation.equals(top) || affiliation.startsWith(top + ".");
    }

    /** Returns an affiliation and those below it, in ascending order. */
    List<String> affiliationsWithin(String top) {
        return all.affiliations.stream().filter(each -> isWithin(each, top)).toList();
    }

    boolean hasAffiliation(String name) {
        return all.affiliations.contains(name);
    }

    boolean isAffiliationTaken(String name) {
        return current.affiliations.contains(name);
    }

    void addAffiliation(String name) {
        current.affiliations.add(name);
        all.affiliations.add(name);
        changed = true;
    }

    void removeAffiliation(String name) {
        current.affiliations.remove(name);
        all.affiliations.remove(name);
        changed = true;
    }

    /** Writes the changes. After a crash between the two files, a new registration can be repeated. */
    void commit() throws IOException {
        if (changed) {
            all.write();
            current.write();
        }
    }
}
