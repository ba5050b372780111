package dev.grapevine.cli.reads;

import dev.grapevine.base.Checkout;
import dev.grapevine.chaincode.lifecycle.LifecycleChaincode;
import dev.grapevine.cli.CommandRun;
import dev.grapevine.gossipservice.ChannelMember;
import dev.grapevine.ledger.access.ChannelLedger;
import dev.grapevine.peer.GossipPeer;
import dev.grapevine.peer.StoppedPeer;
import dev.grapevine.services.admin.PeerAdmin;
import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.protos.discovery.Query;
import org.hyperledger.fabric.protos.peer.ChaincodeMessage;
import picocli.CommandLine;

/** Finds the product's interfaces, each of which may be a way to read a ledger. */
final class Ways {
    private static final Pattern SERVICE = Pattern.compile("import ([\\w.]+\\wGrpc);");
    private static final Pattern SYSTEM_CHAINCODE =
            Pattern.compile("(?s)implements SystemChaincode.*? NAME = \"(\\w+)\"");
    private static final Pattern FUNCTIONS = Pattern.compile("case (\"[^>]*\") ->|function\\S*\\.equals\\((\"\\w+\")");
    private static final Pattern FUNCTION = Pattern.compile("\"(\\w+)");
    private static final Pattern ROUTE = Pattern.compile("\\.add(?:Guarded|Check|Readiness)?\\(\\s*\"(/[^\"]*)\"");
    private static final Pattern WORKBENCH_ROUTE = Pattern.compile("case \"(/[^\"]*)\"");
    private static final List<Class<?>> LIBRARIES =
            List.of(ChannelLedger.class, GossipPeer.class, ChannelMember.class, PeerAdmin.class, StoppedPeer.class);

    private Ways() {}

    static String grpc(MethodDescriptor<?, ?> method) {
        return "grpc " + method.getFullMethodName();
    }

    static String shim(ChaincodeMessage.Type type) {
        return "shim " + type;
    }

    static Set<String> all() throws IOException, ReflectiveOperationException {
        Set<String> ways = new TreeSet<>();
        for (String module : List.of("node", "gossip-service", "peer-node")) {
            for (String source : mainSources(module)) {
                addServices(source, ways);
                addFunctions(source, ways);
                matches(ROUTE, source).forEach(route -> ways.add("route " + route));
            }
        }
        String workbench = Files.readString(Checkout.path("cli/src/main/java/dev/grapevine/cli/dev/Routes.java"));
        matches(WORKBENCH_ROUTE, workbench).forEach(route -> ways.add("workbench " + route));
        Field lifecycle = LifecycleChaincode.class.getDeclaredField("FUNCTIONS");
        lifecycle.setAccessible(true);
        ((Map<?, ?>) lifecycle.get(null)).keySet().forEach(function -> ways.add("_lifecycle " + function));
        EnumSet.complementOf(EnumSet.of(ChaincodeMessage.Type.UNRECOGNIZED)).forEach(type -> ways.add(shim(type)));
        Query.getDescriptor().getOneofs().get(0).getFields().forEach(query -> ways.add("discovery " + query.getName()));
        addCommands("command", CommandRun.commandLine(), ways);
        for (Class<?> library : LIBRARIES) {
            Stream.of(library.getDeclaredMethods())
                    .filter(method -> Modifier.isPublic(method.getModifiers()) && !method.isSynthetic())
                    .forEach(method -> ways.add(
                            library.getSimpleName() + "." + method.getName() + "/" + method.getParameterCount()));
        }
        return ways;
    }

    private static void addServices(String source, Set<String> ways) throws ReflectiveOperationException {
        for (String stubs : matches(SERVICE, source)) {
            Object service =
                    Class.forName(stubs).getMethod("getServiceDescriptor").invoke(null);
            ((ServiceDescriptor) service).getMethods().forEach(method -> ways.add(grpc(method)));
        }
    }

    /** The system chaincodes have no table of their functions, only switches. */
    private static void addFunctions(String source, Set<String> ways) {
        for (String chaincode : matches(SYSTEM_CHAINCODE, source)) {
            FUNCTIONS
                    .matcher(source)
                    .results()
                    .flatMap(match -> matches(FUNCTION, match.group()).stream())
                    .forEach(function -> ways.add(chaincode + " " + function));
        }
    }

    private static void addCommands(String prefix, CommandLine parent, Set<String> ways) {
        for (CommandLine command : parent.getSubcommands().values()) {
            String name = prefix + " " + command.getCommandName();
            ways.add(name);
            addCommands(name, command, ways);
        }
    }

    private static List<String> mainSources(String module) throws IOException {
        List<String> sources = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Checkout.path(module))) {
            for (Path file : files.filter(Ways::isMainSource).toList()) {
                sources.add(Files.readString(file));
            }
        }
        return sources;
    }

    private static boolean isMainSource(Path file) {
        return file.toString().replace(File.separatorChar, '/').matches(".*/src/main/java/.*\\.java");
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
