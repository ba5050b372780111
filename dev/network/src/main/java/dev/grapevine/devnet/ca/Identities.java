package dev.grapevine.devnet.ca;

import dev.grapevine.base.json.GoJson;
import dev.grapevine.base.json.JsonException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Serves {@code /register} and {@code /identities} for one authenticated caller. */
record Identities(Registry registry, Registrar registrar) {
    /** A request names the root affiliation like this, because an empty one means the default. */
    private static final String ROOT = ".";

    /** A modification sets the number of enrolments to 0 with this value, because 0 means no change. */
    private static final int NO_ENROLLMENTS = -2;

    private static final int SECRET_LETTERS = 12;
    private static final SecureRandom RANDOM = new SecureRandom();

    /** Registers an identity, and returns it with its secret. */
    Map<String, Object> register(GoJson request) throws Refusal, JsonException {
        String id = request.field("id").string();
        String type = orElse(request.field("type").string(), registrar.caller().type());
        String affiliation = affiliation(request, registrar.caller());
        String secret = orElse(request.field("secret").string(), newSecret());
        int allowed = request.field("max_enrollments").int32(0);
        List<Attribute> attributes = Attribute.allOf(request);
        registrar.requireType(type);
        registrar.requireAffiliation(affiliation);
        if (!affiliation.isEmpty() && !registry.hasAffiliation(affiliation)) {
            throw Refusal.unauthorised("the affiliation '" + affiliation + "' does not exist");
        }
        registrar.requireAttributes(attributes, List.of());
        if (allowed < Registration.UNLIMITED) {
            throw new Refusal(
                    400,
                    Refusal.Code.INVALID_MAX_ENROLLMENTS,
                    "Max enrollment in registration request may not be less than -1, but was " + allowed);
        }
        if (registry.isIdentityTaken(id)) {
            String text = "Identity '" + id + "' is already registered";
            throw new Refusal(
                    409, Refusal.Code.ALREADY_REGISTERED, text, text + "; after --reset it can be registered again");
        }
        return store(
                Registration.of(
                        id, type, affiliation, attributes, secret, allowed == 0 ? Registration.UNLIMITED : allowed),
                secret);
    }

    Map<String, Object> add(GoJson request) throws Refusal, JsonException {
        if (request.field("id").string().isEmpty()) {
            throw new Refusal(400, Refusal.Code.ADD_IDENTITY, "Missing 'ID' in request to add a new identity");
        }
        return register(request);
    }

    Map<String, Object> list() throws Refusal {
        registrar.requireRoles();
        return Map.of(
                "identities",
                registry.identities().stream()
                        .filter(registrar::lists)
                        .map(Registration::json)
                        .toList());
    }

    Registration managed(String id) throws Refusal {
        Registration identity = registry.identity(id);
        registrar.requireManages(identity);
        return identity;
    }

    Map<String, Object> modify(Registration identity, GoJson request) throws Refusal, JsonException {
        List<Attribute> changes = Attribute.allOf(request);
        registrar.requireAttributes(changes, identity.attributes());
        String affiliation = affiliation(request, identity);
        if (!request.field("affiliation").string().isEmpty()) {
            if (!affiliation.isEmpty() && !registry.hasAffiliation(affiliation)) {
                throw new Refusal(
                        400, Refusal.Code.MODIFY_IDENTITY, "Affiliation '" + affiliation + "' is not supported");
            }
            registrar.requireAffiliation(affiliation);
            changes.add(new Attribute(Attribute.AFFILIATION, affiliation, true));
        }
        String type = request.field("type").string();
        if (!type.isEmpty()) {
            registrar.requireType(type);
            changes.add(new Attribute(Attribute.TYPE, type, true));
        }
        Registration changed = identity.with(orElse(type, identity.type()), affiliation, changes);
        int allowed = request.field("max_enrollments").int32(0);
        if (allowed != 0) {
            changed = changed.withEnrollments(changed.enrollments(), allowed == NO_ENROLLMENTS ? 0 : allowed);
        }
        String secret = request.field("secret").string();
        return store(secret.isEmpty() ? changed : changed.withSecret(secret), secret);
    }

    Map<String, Object> remove(String id, boolean forced) throws Refusal {
        if (id.equals(registrar.caller().id()) && !forced) {
            throw new Refusal(
                    403, Refusal.Code.REMOVE_IDENTITY, "Need to use 'force' option to delete your own identity");
        }
        Registration identity = managed(id);
        registry.remove(identity);
        return identity.json();
    }

    private Map<String, Object> store(Registration identity, String secret) {
        registry.put(identity);
        Map<String, Object> response = identity.json();
        if (!secret.isEmpty()) {
            response.put("secret", secret);
        }
        return response;
    }

    private static String affiliation(GoJson request, Registration fallback) throws JsonException {
        String named = request.field("affiliation").string();
        return named.equals(ROOT) ? "" : orElse(named, fallback.affiliation());
    }

    private static String orElse(String value, String fallback) {
        return value.isEmpty() ? fallback : value;
    }

    private static String newSecret() {
        return RANDOM.ints(SECRET_LETTERS, 'a', 'z' + 1)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
