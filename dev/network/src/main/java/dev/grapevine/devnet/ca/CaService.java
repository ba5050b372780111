package dev.grapevine.devnet.ca;

import com.google.common.collect.Maps;
import dev.grapevine.base.Printable;
import dev.grapevine.base.json.JsonException;
import dev.grapevine.chaincode.launch.JsonText;
import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.layout.CaFiles;
import dev.grapevine.devnet.layout.DataDirectory;
import dev.grapevine.devnet.layout.Topology;
import dev.grapevine.node.operations.Reply;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Answers the requests to an organisation's CA, one at a time. */
final class CaService {
    /** The methods of each route. A final slash stands for the name of an identity or an affiliation. */
    private static final Map<String, List<String>> METHODS = Map.of(
            "cainfo", List.of("GET", "POST", "HEAD"),
            "enroll", List.of("POST"),
            "reenroll", List.of("POST"),
            "register", List.of("POST"),
            "identities", List.of("GET", "POST"),
            "identities/", List.of("GET", "PUT", "DELETE"),
            "affiliations", List.of("GET", "POST"),
            "affiliations/", List.of("GET", "PUT", "DELETE"));

    private static final Pattern UNSUPPORTED = Pattern.compile("revoke|gencrl|certificates|idemix/.*");
    private static final List<String> AFFILIATIONS =
            List.of("org1", "org1.department1", "org1.department2", "org2", "org2.department1");

    private final Organisation organisation;
    private final DataDirectory data;
    private final Consumer<String> output;
    private final Enrollments enrollments;
    private final List<Topology.User> unregistered;
    private final List<Registration> usual;
    private final Map<String, String> registrars;

    /** @param enrolled the users whose certificates the network has issued in this CA's form */
    CaService(CaFiles files, List<Topology.User> enrolled, DataDirectory data, Consumer<String> output)
            throws IOException {
        this.organisation = files.organisation();
        this.data = data;
        this.output = output;
        this.enrollments =
                new Enrollments(files.name(), organisation.readAuthorities().authority());
        this.unregistered = new ArrayList<>(enrolled);
        this.usual =
                new ArrayList<>(Registration.ofTestNetwork(organisation.name().toLowerCase(Locale.ROOT)));
        this.registrars = files.layout().topology().registrarsOf(organisation.name());
    }

    Reply answer(CaRequest request) throws IOException {
        try {
            Map<String, Object> result = execute(request);
            boolean creates = request.method().equals("POST") && !request.path().equals("cainfo");
            return reply(creates ? 201 : 200, result, List.of());
        } catch (Refusal refusal) {
            return refuse(request, refusal);
        } catch (JsonException e) {
            return refuse(request, new Refusal(400, Refusal.Code.BAD_BODY, "Invalid request body: " + e.getMessage()));
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            return refuse(request, new Refusal(500, Refusal.Code.UNKNOWN, Printable.reason(e)));
        }
    }

    Reply refuse(CaRequest request, Refusal refusal) throws IOException {
        print("FAILED " + request.method() + " " + request.uri() + ": " + refusal.getMessage());
        return reply(refusal.status(), "", List.of(refusal.json()));
    }

    private static Reply reply(int status, Object result, List<Object> errors) throws IOException {
        byte[] json = JsonText.of(
                Map.of("result", result, "errors", errors, "messages", List.of(), "success", errors.isEmpty()));
        return Reply.json(status, new String(json, StandardCharsets.UTF_8));
    }

    private Map<String, Object> execute(CaRequest request) throws Refusal, IOException {
        String path = request.path();
        int slash = path.indexOf('/');
        String route = slash < 0 ? path : path.substring(0, slash + 1);
        if (UNSUPPORTED.matcher(path).matches()) {
            throw Refusal.unsupported(path);
        }
        List<String> methods = METHODS.get(route);
        if (methods == null || path.endsWith("/")) {
            throw new Refusal(404, Refusal.Code.UNKNOWN, "There is no route '" + path + "'");
        }
        if (!methods.contains(request.method())) {
            throw new Refusal(405, Refusal.Code.METHOD_NOT_ALLOWED, "Method " + request.method() + " is not allowed");
        }
        String name = request.caName();
        if (!name.isEmpty() && !name.equals(enrollments.name())) {
            String text = "CA '" + name + "' does not exist";
            throw new Refusal(404, Refusal.Code.CA_NOT_FOUND, text, text + "; this CA's name is " + enrollments.name());
        }
        if (route.equals("cainfo")) {
            return enrollments.info();
        }
        // The lock keeps the state from being saved or restored meanwhile.
        synchronized (data) {
            Registry registry = readRegistry();
            Map<String, Object> result = execute(request, route, path.substring(route.length()), registry);
            registry.commit();
            unregistered.clear();
            usual.clear();
            return result;
        }
    }

    private Map<String, Object> execute(CaRequest request, String route, String name, Registry registry)
            throws Refusal, IOException {
        Authentication authentication = new Authentication(organisation, registry);
        if (route.equals("enroll")) {
            Registration caller = authentication.bySecret(request, registrars);
            // A count takes the name, so it is kept only where it limits the enrolments.
            if (caller.maxEnrollments() != Registration.UNLIMITED || registry.isIdentityTaken(caller.id())) {
                registry.put(caller.withEnrollments(caller.enrollments() + 1, caller.maxEnrollments()));
            }
            return enroll(caller, request);
        }
        Registrar registrar = new Registrar(authentication.byToken(request));
        if (route.equals("reenroll")) {
            return enroll(registrar.caller(), request);
        }
        Identities identities = new Identities(registry, registrar);
        if (route.equals("register")) {
            return Maps.filterKeys(identities.register(request.json()), "secret"::equals);
        }
        Map<String, Object> result = new HashMap<>(
                route.startsWith("identities")
                        ? manage(identities, name, request)
                        : manage(new Affiliations(registry, registrar), name, request));
        result.put("caname", enrollments.name());
        return result;
    }

    private Map<String, Object> enroll(Registration caller, CaRequest request) throws Refusal, IOException {
        Map<String, Object> result = enrollments.issue(caller, request.json());
        new EnrolledUsers(organisation).addEnrollment(result);
        print("ENROLLED " + caller.id());
        return result;
    }

    private static Map<String, Object> manage(Identities identities, String id, CaRequest request)
            throws Refusal, JsonException {
        return switch (request.method()) {
            case "POST" -> identities.add(request.json());
            case "PUT" -> identities.modify(identities.managed(id), request.json());
            case "DELETE" -> identities.remove(id, request.isForced());
            default -> id.isEmpty() ? identities.list() : identities.managed(id).json();
        };
    }

    private static Map<String, Object> manage(Affiliations affiliations, String name, CaRequest request)
            throws Refusal, JsonException {
        affiliations.registrar().requireAffiliationManager();
        return switch (request.method()) {
            case "POST" -> affiliations.add(request.json().field("name").string(), request.isForced());
            case "PUT" -> affiliations.rename(name, request.json().field("name").string(), request.isForced());
            case "DELETE" -> affiliations.remove(name, request.isForced());
            default -> name.isEmpty() ? affiliations.list() : affiliations.get(name);
        };
    }

    private Registry readRegistry() throws IOException {
        String own = organisation.name().toLowerCase(Locale.ROOT);
        Registry registry = new Registry(
                data.state().resolve("registrations").resolve(own + ".json"),
                organisation.directory().resolve("registrations.json"),
                Stream.concat(AFFILIATIONS.stream(), Stream.of(own, own + ".department1"))
                        .toList());
        for (Topology.User user : unregistered) {
            List<Attribute> attributes = user.attributes().entrySet().stream()
                    .map(attribute -> new Attribute(attribute.getKey(), attribute.getValue(), true))
                    .toList();
            registry.offer(Registration.of(
                    user.name(),
                    user.type(),
                    user.affiliation(),
                    attributes,
                    user.name() + "pw",
                    Registration.UNLIMITED));
        }
        usual.stream().filter(each -> registry.find(each.id()).isEmpty()).forEach(registry::offer);
        registrars.forEach((id, secret) -> {
            if (registry.find(id)
                    .flatMap(known -> known.attribute(Attribute.ROLES))
                    .isEmpty()) {
                registry.put(Registration.bootstrap(id, secret));
            }
        });
        return registry;
    }

    private void print(String text) {
        output.accept(enrollments.name() + " " + Printable.of(text));
    }
}
