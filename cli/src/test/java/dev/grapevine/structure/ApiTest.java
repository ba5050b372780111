package dev.grapevine.structure;

import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.admin.BackupResult;
import dev.grapevine.proto.api.Internal;
import dev.grapevine.structure.ApiType.Signature;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ForkJoinPool;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.Proposal;
import org.hyperledger.fabric.client.Transaction;
import org.hyperledger.fabric.protos.common.Block;
import org.junit.jupiter.api.Test;

/** The marked API changes only on purpose, needs no internal type, and covers every call that the manual shows. */
class ApiTest {
    private static final Path SIGNATURES = SourceTree.TOP.resolve("config/api.txt");
    private static final List<ApiType> API = ApiType.all();

    private static final Pattern FOREIGN_API = Pattern.compile(
            "(java|com\\.google\\.protobuf|org\\.hyperledger\\.fabric\\.(protos|client)|org\\.junit)\\..*"
                    + "|io\\.micrometer\\..*Registry");

    /** These pages show Grapevine's internals, or the libraries of Fabric. */
    private static final Set<String> OTHER_PAGES =
            Set.of("architecture.md", "protocol.md", "applications.md", "tutorial.md");

    /** The manual's examples also call these libraries and generated messages. */
    private static final List<Class<?>> OTHER_TYPES = List.of(
            BackupResult.class,
            Block.class,
            ByteString.class,
            Contract.class,
            Proposal.class,
            Proposal.Builder.class,
            Transaction.class,
            Duration.class,
            Files.class,
            ForkJoinPool.class,
            Map.class,
            Optional.class,
            Path.class,
            PrintStream.class);

    /** These methods belong to the reader's own code, or to Gradle. */
    private static final Set<String> OTHER_CALLS =
            Set.of("main", "print", "refresh", "serve", "implementation", "mavenLocal", "fabricProperties");

    private static final Pattern JAVA = Pattern.compile("(?s)```java\n(.*?)```|```.*?```|`([^`\n]+)`");
    private static final Pattern CALL = Pattern.compile("\\b([a-z]\\w*)\\(");
    private static final Pattern MEMBER = Pattern.compile("\\b([A-Z][a-z]\\w*)\\.\\w+");
    private static final Pattern IMPORT = Pattern.compile("import (dev\\.grapevine\\.[\\w.]+);");

    @Test
    void theSignaturesAreThoseOfTheFile() throws IOException {
        Set<String> current = API.stream().flatMap(ApiType::lines).collect(toCollection(TreeSet::new));
        ApiMessages.lines(signatures().flatMap(Signature::namedTypes)).forEach(current::add);
        // A member that has moved to a superclass keeps its promise and its line.
        API.stream()
                .flatMap(ApiType::inheritedLines)
                .filter(Set.copyOf(Files.readAllLines(SIGNATURES))::contains)
                .forEach(current::add);

        if (Boolean.getBoolean("generate")) {
            Files.write(SIGNATURES, current);
        }
        assertThat(Files.readAllLines(SIGNATURES).stream().filter(line -> !current.contains(line)))
                .as(
                        "removed or changed signatures; if the released manual shows none of them, name them in the changelog"
                                + " and use -Dgenerate=true")
                .isEmpty();

        Files.readAllLines(SIGNATURES).forEach(current::remove);
        assertThat(current)
                .as("new signatures; promise them with -Dgenerate=true, or mark them @Internal")
                .isEmpty();
    }

    @Test
    void noMemberNamesAnInternalType() {
        Set<String> marked = typeNames();

        List<Signature> leaks = signatures()
                .filter(signature -> signature
                        .namedTypes()
                        .anyMatch(name -> !marked.contains(name)
                                && !name.startsWith(ApiMessages.PACKAGE)
                                && !FOREIGN_API.matcher(name).matches()))
                .toList();

        assertThat(leaks).isEmpty();
    }

    @Test
    void theManualCallsOnlyPromisedMethods() {
        Set<String> methods = Stream.concat(
                        signatures().map(signature -> signature.name().replaceAll(".*\\.", "")),
                        OTHER_TYPES.stream()
                                .flatMap(type -> Stream.of(type.getMethods()))
                                .map(Method::getName))
                .collect(toSet());

        assertThat(inTheManual(CALL, 1).filter(call -> !methods.contains(call) && !OTHER_CALLS.contains(call)))
                .isEmpty();
    }

    @Test
    void theManualNamesOnlyPromisedTypesAndMembers() {
        Set<String> names = signatures().map(Signature::name).collect(toSet());

        assertThat(inTheManual(IMPORT, 1)).isNotEmpty().allMatch(typeNames()::contains);
        assertThat(inTheManual(MEMBER, 0).filter(member -> names.contains(member.replaceAll("\\..*", ""))))
                .isNotEmpty()
                .allMatch(names::contains);
    }

    @Test
    void aSignatureHoldsEverythingThatACallerOrAnImplementationDependsOn() {
        assertThat(new ApiType(Sample.class).lines().map(line -> line.replace("structure.ApiTest$Sample: ", "")))
                .containsExactlyInAnyOrder(
                        "interface Sample<T extends Number> requires [read, run]",
                        "is a Runnable",
                        "static int LIMIT",
                        "List<T> read(int, String...) throws IOException");
    }

    @Test
    void aSignatureHoldsEverythingThatAPatternOrASwitchDependsOn() {
        assertThat(Stream.of(Shape.class, Box.class, Dot.class).flatMap(type -> new ApiType(type).lines()))
                .contains(
                        "structure.ApiTest$Shape: permits [Box, Dot]",
                        "structure.ApiTest$Box: components [width, height]",
                        "structure.ApiTest$Dot: constants [SMALL, LARGE]");
    }

    sealed interface Shape {}

    record Box(int width, int height) implements Shape {}

    enum Dot implements Shape {
        SMALL,
        LARGE
    }

    interface Sample<T extends Number> extends Runnable {
        int LIMIT = 1;

        List<T> read(int count, String... keys) throws IOException;

        @Internal
        default void reset() {}
    }

    private static Stream<Signature> signatures() {
        return API.stream().flatMap(ApiType::signatures);
    }

    private static Set<String> typeNames() {
        return API.stream().map(api -> api.type().getName()).collect(toSet());
    }

    /** Searches the Java examples and the inline code of the pages for users. */
    private static Stream<String> inTheManual(Pattern pattern, int group) {
        return Stream.concat(
                        Stream.of(SourceTree.TOP.resolve("README.md")),
                        SourceTree.files(SourceTree.TOP.resolve("docs"), ".md"))
                .filter(page -> !OTHER_PAGES.contains(page.getFileName().toString()))
                .flatMap(page -> JAVA.matcher(SourceTree.read(page)).results())
                .flatMap(code -> Stream.ofNullable(code.group(1) != null ? code.group(1) : code.group(2)))
                .flatMap(code -> pattern.matcher(code).results())
                .map(match -> match.group(group))
                .distinct();
    }
}
