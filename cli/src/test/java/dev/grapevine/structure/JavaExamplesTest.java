package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compiles every Java block of the documents. A block with imports is a whole file. Any other block may use the public API, the imports
 * below, and the names that the text around it gives to the reader.
 */
@Tag("full")
class JavaExamplesTest {
    private static final Pattern BLOCK = Pattern.compile("(?s)```java\\b[^\n]*\n(.*?)```");
    private static final Pattern MEMBERS = Pattern.compile("\\s*(@|(public|private|static|class|record|interface) )");
    private static final Pattern SIGNATURE = Pattern.compile("(?m)^\\w+ \\w+\\(.*\\) throws \\w+;");

    private static final String IMPORTS = """
        import com.example.SqlLedger; import com.google.protobuf.ByteString;
        import io.grpc.Grpc; import io.grpc.ManagedChannel; import io.grpc.TlsChannelCredentials;
        import java.io.File; import java.nio.file.*; import java.time.*; import java.util.*; import java.util.concurrent.*;
        import org.junit.jupiter.api.extension.RegisterExtension; import org.hyperledger.fabric.client.*;
        import org.hyperledger.fabric.protos.common.Block; import dev.grapevine.proto.admin.*;
        """;

    /** Spring is not on the class path, so its three types are declared here. */
    private static final String GIVEN = """
        abstract class Given {
            Path identity; String address, seed, url; List<String> voters; Executor executor;
            Cluster cluster; ClusterMember member;
            GossipPeer peer; GossipService service; PeerOptions options; NodeResources resources;
            ChannelId channel; ChannelLedger ledger; Block genesisBlock;
            FabricNetwork FABRIC; Contract claims; SubmittedTransaction first, second;
            io.micrometer.core.instrument.MeterRegistry registry;
            abstract void print(String line);
            abstract void serve();
            abstract void refresh(Object... changed);
            @interface SpringBootTest {}
            @interface DynamicPropertySource {}
            interface DynamicPropertyRegistry { void add(String name, java.util.function.Supplier<Object> value); }
        }
        """;

    /** The package, imports and fields that only one page has. They hide the common ones. */
    private record Context(String header, String fields) {}

    private static final Map<String, Context> CONTEXTS = Map.of(
            "applications.md",
                    new Context(
                            "import org.hyperledger.fabric.client.identity.*;", "Identity identity; Signer signer;"),
            "tutorial.md",
                    new Context(
                            "import org.hyperledger.fabric.contract.*; import org.hyperledger.fabric.contract.annotation.*;"
                                    + "import org.hyperledger.fabric.contract.annotation.Contract;"
                                    + "import org.hyperledger.fabric.contract.annotation.Transaction;",
                            ""),
            "gossip-service.md", new Context("", "long first;"),
            "cluster.md", new Context("", "Path directory;"),
            "CONTRIBUTING.md",
                    new Context(
                            "package dev.grapevine.proto.metrics; import dev.grapevine.proto.Meters.Counter;",
                            "static MetricSection SECTION;"));

    private static final Context KEY_DECLARATION =
            new Context("package dev.grapevine.base.settings;", "static Section SECTION;");

    private final String imports = ApiType.all().stream()
            .map(ApiType::type)
            .filter(type -> type.getEnclosingClass() == null)
            .map(type -> "import " + type.getName() + ";")
            .collect(Collectors.joining("", IMPORTS.replace('\n', ' '), ""));

    @Test
    void everyExampleCompiles(@TempDir Path classes) {
        List<Source> sources = new ArrayList<>();
        for (Path page : pages()) {
            String text = SourceTree.read(page);
            for (MatchResult block : BLOCK.matcher(text).results().toList()) {
                // The compiler's messages then have the line numbers of the page.
                String blankLines = text.substring(0, block.start(1)).replaceAll("[^\n]+", "");
                sources.add(new Source(page, blankLines + complete(page, block.group(1), "Example" + sources.size())));
            }
        }
        assertThat(sources).isNotEmpty();
        for (String name : List.of("SqlLedger.java", "Database.java")) {
            Path file = SourceTree.TOP.resolve("examples/sql-ledger/src/main/java/com/example/" + name);
            sources.add(new Source(file, SourceTree.read(file)));
        }

        DiagnosticCollector<JavaFileObject> messages = new DiagnosticCollector<>();
        List<String> options =
                List.of("-proc:none", "-Xlint:deprecation", "-d", classes.toString(), "-cp", classPath());
        boolean compiled = ToolProvider.getSystemJavaCompiler()
                .getTask(null, null, messages, options, null, sources)
                .call();

        assertThat(messages.getDiagnostics())
                .map(message ->
                        message.getSource() + ":" + message.getLineNumber() + ": " + message.getMessage(Locale.ROOT))
                .isEmpty();
        assertThat(compiled).isTrue();
    }

    private static List<Path> pages() {
        return Stream.concat(
                        Stream.of("README.md", "CONTRIBUTING.md").map(SourceTree.TOP::resolve),
                        SourceTree.files(SourceTree.TOP.resolve("docs"), ".md"))
                .toList();
    }

    /** The example contract, which is built before this module, has Fabric's chaincode library. */
    private static String classPath() {
        return SourceTree.files(SourceTree.TOP.resolve("examples/claims-contract/target/lib"), ".jar")
                .map(Path::toString)
                .filter(jar -> jar.contains("fabric-chaincode-shim"))
                .collect(Collectors.joining(
                        File.pathSeparator, System.getProperty("java.class.path") + File.pathSeparator, ""));
    }

    /** Makes a file of a block. Bare signatures must be those of the interface that applications implement. */
    private String complete(Path page, String block, String name) {
        String code = block.replaceAll("(?m)^ *…$", "");
        if (code.startsWith("import ")) {
            return code;
        }
        if (SIGNATURE.matcher(code).lookingAt()) {
            return imports + "interface " + name + " extends BlockLedger {"
                    + SIGNATURE.matcher(code).replaceAll("@Override $0") + "}";
        }
        Context context = code.contains("static final Key<")
                ? KEY_DECLARATION
                : CONTEXTS.getOrDefault(page.getFileName().toString(), new Context("", ""));
        String members = MEMBERS.matcher(code).lookingAt() ? code : "void run() throws Exception {" + code + "}";
        return context.header() + imports + "abstract class " + name + " extends Given" + name + " {" + context.fields()
                + members + "}" + GIVEN.replace("Given", "Given" + name);
    }

    private static final class Source extends SimpleJavaFileObject {
        private final String code;

        Source(Path origin, String code) {
            super(origin.toUri().normalize(), Kind.SOURCE);
            this.code = code;
        }

        @Override
        public CharSequence getCharContent(boolean ignoreEncodingErrors) {
            return code;
        }

        /** A page may hold a public class of any name. */
        @Override
        public boolean isNameCompatible(String simpleName, Kind kind) {
            return !simpleName.endsWith("-info");
        }

        @Override
        public String toString() {
            return getName();
        }
    }
}
