package dev.grapevine.structure;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.targetOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.grapevine.proto.Meters;
import dev.grapevine.proto.metrics.Metric;
import dev.grapevine.proto.metrics.MetricCatalogue;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Which module may use which, and what the protocol modules must not touch. */
@Tag("slow")
@Tag("full")
class HouseRulesTest {
    private static final List<String> BELOW_PEER = List.of(
            "proto",
            "crypto",
            "data",
            "comm",
            "discovery",
            "gossip",
            "channel",
            "election",
            "state",
            "ledger",
            "chaincode",
            "docker",
            "node",
            "cluster",
            "services");

    /** Which modules each module may use; the order is that of the architecture page. */
    private static final Map<String, List<String>> MAY_USE = Map.ofEntries(
            entry("proto", List.of()),
            entry("crypto", List.of("proto")),
            entry("data", List.of("proto", "crypto")),
            entry("comm", List.of("proto", "crypto")),
            entry("discovery", List.of("proto", "crypto", "comm")),
            entry("gossip", List.of("proto", "crypto", "comm", "discovery")),
            entry("channel", List.of("proto", "crypto", "comm", "discovery", "gossip")),
            entry("election", List.of("proto")),
            entry("state", List.of("proto", "crypto")),
            entry("ledger", List.of("proto", "crypto", "state")),
            entry("chaincode", List.of("proto", "crypto", "comm", "ledger")),
            entry("docker", List.of("proto", "crypto", "comm", "chaincode")),
            entry("s3", List.of("proto", "crypto", "comm", "ledger")),
            entry("node", List.of("proto", "crypto", "data", "comm", "discovery", "gossip")),
            entry("cluster", List.of("proto", "crypto", "data", "comm", "discovery", "gossip", "node")),
            entry(
                    "services",
                    List.of("proto", "crypto", "comm", "discovery", "state", "ledger", "chaincode", "node", "cluster")),
            entry("orderer", List.of("proto", "crypto", "comm", "node", "services")),
            entry("peer", BELOW_PEER),
            entry(
                    "devnet",
                    List.of(
                            "proto",
                            "crypto",
                            "comm",
                            "discovery",
                            "channel",
                            "ledger",
                            "chaincode",
                            "node",
                            "services",
                            "orderer",
                            "peer")),
            entry("junit", List.of("proto", "devnet")));

    private static final String[] PROTOCOL_MODULES = {
        "dev.grapevine.data..",
        "dev.grapevine.discovery..",
        "dev.grapevine.gossip..",
        "dev.grapevine.channel..",
        "..privdata..",
        "dev.grapevine.election..",
        "dev.grapevine.state..",
        "dev.grapevine.comm"
    };

    private static JavaClasses classes;

    @BeforeAll
    static void readTheClasses() {
        classes = new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("-tests.jar"))
                .importPackages("dev.grapevine");
    }

    @Test
    void nobodyImportsUpwardsOrSideways() {
        MAY_USE.forEach((module, allowed) -> MAY_USE.keySet().stream()
                .filter(other -> !other.equals(module) && !allowed.contains(other))
                .forEach(other -> noClasses()
                        .that()
                        .resideInAPackage("dev.grapevine." + module + "..")
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage("dev.grapevine." + other + "..")
                        .check(classes)));
    }

    @Test
    void theExchangeOfPrivateDataKnowsTheModelOfTheLedgerAndNotItsStores() {
        noClasses()
                .that()
                .resideInAPackage("..privdata..")
                .should()
                .dependOnClassesThat(resideInAPackage("dev.grapevine.ledger..")
                        .and(resideOutsideOfPackages("..ledger.privatedata", "..ledger.state")))
                .check(classes);
    }

    @Test
    void replicationKnowsNeitherClientsNorTheAssembly() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..gossipservice.replication",
                        "..gossipservice.supply",
                        "..gossipservice.orderer",
                        "..gossipservice.trust",
                        "..gossipservice.health",
                        "..gossipservice.assembly",
                        "..replication.validating",
                        "..replication.page")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "dev.grapevine.peer",
                        "dev.grapevine.peer.config",
                        "dev.grapevine.services..",
                        "dev.grapevine.chaincode..")
                .check(classes);
    }

    @Test
    void onlyTheCodeThatOpensAStoreKnowsItsMigrations() {
        String migrations = ".*\\.(ledger\\.upgrade\\.\\w+|FormatOneMigration|LegacyBlockFile)(\\$.*)?";
        noClasses()
                .that()
                .haveNameNotMatching(migrations)
                .and()
                .haveNameNotMatching(".*\\.(BlockStore|LedgerDirectory|FileLedger|BlockFolder)")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(migrations)
                .check(classes);
    }

    @Test
    void onlyTheMemoryBudgetReadsTheHeapLimit() {
        noClasses()
                .that()
                .resideOutsideOfPackages("dev.grapevine.base.memory", "dev.grapevine.cli..")
                .should()
                .callMethod(Runtime.class, "maxMemory")
                .check(classes);
    }

    @Test
    void aPeerWithoutS3NeedsNoClassOfThatModuleOrItsSdk() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.grapevine.s3..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("dev.grapevine.s3..", "software.amazon.awssdk..")
                .check(classes);
    }

    /** The exempt classes only prepare the findings of {@code doctor}. */
    @Test
    void anUnreadableFileIsNeverTakenForAbsent() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "dev.grapevine.ledger..",
                        "dev.grapevine.peer..",
                        "..crypto.msp..",
                        "..node.storage..",
                        "..gossipservice..",
                        "..chaincode.install..",
                        "..replication..",
                        "..migration..",
                        "..base.lock..")
                .or()
                .haveNameMatching(".*\\.(MemberDirectory|PemPath|TlsPath|TlsLayout|Listing)")
                .and()
                .haveNameNotMatching(".*\\.(DirectoryCheck|TakeoverCheck)\\b.*")
                .should()
                .accessTargetWhere(targetOwner(assignableTo(Files.class).or(assignableTo(File.class)))
                        .and(target(nameMatching("exists|notExists|isDirectory|isRegularFile|isFile|isReadable"))))
                .because("only FileLookup tells an absent file from an unreadable one")
                .check(classes);
    }

    @Test
    void nobodyUsesTheCommand() {
        noClasses()
                .that()
                .resideOutsideOfPackage("dev.grapevine.cli..")
                .should()
                .dependOnClassesThat()
                .resideInAPackage("dev.grapevine.cli..")
                .check(classes);
    }

    @Test
    void protocolModulesTakeTimeRandomnessAndThreadsFromTheScheduler() {
        noClasses()
                .that()
                .resideInAnyPackage(PROTOCOL_MODULES)
                .should()
                .callMethod(System.class, "currentTimeMillis")
                .orShould()
                .callMethod(System.class, "nanoTime")
                .orShould()
                .callMethod(Instant.class, "now")
                .orShould()
                .dependOnClassesThat()
                .belongToAnyOf(
                        Thread.class,
                        Clock.class,
                        Executor.class,
                        Executors.class,
                        ThreadLocalRandom.class,
                        Random.class,
                        SecureRandom.class)
                .check(classes);
    }

    @Test
    void protocolModulesKnowNoTransport() {
        noClasses()
                .that()
                .resideInAnyPackage(PROTOCOL_MODULES)
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.grpc..", "java.net..", "java.nio.file..")
                .check(classes);
    }

    @Test
    void metricsAreReportedThroughTheirDeclarations() {
        noClasses()
                .that()
                .doNotBelongToAnyOf(Metric.class)
                .and()
                .doNotImplement(Meters.class)
                .should()
                .accessTargetWhere(
                        targetOwner(assignableTo(Meters.class)).and(target(nameMatching("counter|gauge|histogram"))))
                .check(classes);
    }

    @Test
    void everyDeclaredMetricIsUsedAndInTheCatalogue() {
        List<JavaField> declarations = classes.stream()
                .flatMap(type -> type.getFields().stream())
                .filter(field -> field.getRawType().isEquivalentTo(Metric.class))
                .filter(field -> field.getModifiers().contains(JavaModifier.STATIC))
                .toList();

        assertThat(declarations)
                .filteredOn(field -> field.getAccessesToSelf().stream()
                        .allMatch(access -> access.getOriginOwner().equals(field.getOwner())))
                .as("unused metrics")
                .isEmpty();
        assertThat(MetricCatalogue.SECTIONS.stream()
                        .flatMap(section -> section.metrics().stream())
                        .map(metric -> metric.name().toUpperCase(Locale.ROOT)))
                .containsExactlyInAnyOrderElementsOf(
                        declarations.stream().map(JavaField::getName).toList());
    }

    @Test
    void recordsHoldNoArraysOfBytes() {
        classes().that().areRecords().should(new RecordsWithoutByteArrays()).check(classes);
    }

    @Test
    void packagesOfAModuleFormNoCycles() {
        slices().matching("dev.grapevine.(*).(*)..").should().beFreeOfCycles().check(classes);
    }

    @Test
    void noPackageHasMoreThanFortyFiles() {
        Map<Path, Long> files = new TreeMap<>();
        for (Path source : SourceTree.javaFiles()) {
            files.merge(source.getParent(), 1L, Long::sum);
        }

        assertThat(files)
                .isNotEmpty()
                .allSatisfy((name, count) ->
                        assertThat(count).as("files in %s", name).isLessThanOrEqualTo(40));
    }
}
