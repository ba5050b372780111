package dev.grapevine.base.settings;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Declares the keys of chaincode in Docker. */
public final class DockerKeys {
    public static final Section SECTION = new Section("Docker");

    private static final String PASSED_ON = "Passed to the engine for chaincode containers.";

    public static final Key<String> ENDPOINT = SECTION.text("vm.endpoint")
            .trait(Key.Trait.CLEARABLE)
            .different("The Docker engine: `unix:///PATH`, or `HOST:PORT` after `tcp://`, `http://` or `https://`. "
                    + "An empty value or an empty variable switches Docker off. The engine is first called when a "
                    + "package needs it, and is not part of any health check.");

    public static final Key<Boolean> TLS_ENABLED = SECTION.flag("vm.docker.tls.enabled", false)
            .trait(Key.Trait.PROTECTION)
            .different("Use TLS for a `tcp://` or `http://` endpoint. [A mistake stops the "
                    + "peer](#keys-that-protect-or-keep-data).");

    public static final Key<Optional<Path>> TLS_CA_FILE =
            SECTION.path("vm.docker.tls.ca.file").trait(Key.Trait.LENIENT).same("CA of the engine.");

    public static final Key<Optional<Path>> TLS_CERT_FILE =
            SECTION.path("vm.docker.tls.cert.file").trait(Key.Trait.LENIENT).same("Client certificate for the engine.");

    public static final Key<Optional<Path>> TLS_KEY_FILE =
            SECTION.path("vm.docker.tls.key.file").trait(Key.Trait.LENIENT).same("Key of that certificate.");

    public static final Key<Boolean> ATTACH_STDOUT = SECTION.flag("vm.docker.attachStdout", false)
            .same("Log all output of chaincode containers. Without it, the last lines are logged when a "
                    + "chaincode fails.");

    public static final Key<String> NETWORK_MODE = SECTION.text("vm.docker.hostConfig.NetworkMode", "host")
            .same("Network of chaincode containers. They must reach `peer.chaincodeAddress` in it.");

    public static final Key<String> IPC_MODE =
            SECTION.text("vm.docker.hostConfig.IpcMode").same(PASSED_ON);

    public static final Key<String> PID_MODE =
            SECTION.text("vm.docker.hostConfig.PidMode").same(PASSED_ON);

    public static final Key<String> UTS_MODE =
            SECTION.text("vm.docker.hostConfig.UTSMode").same(PASSED_ON);

    public static final Key<String> CGROUP_PARENT =
            SECTION.text("vm.docker.hostConfig.CgroupParent").same(PASSED_ON);

    public static final Key<String> CPUSET_CPUS =
            SECTION.text("vm.docker.hostConfig.CpusetCpus").same(PASSED_ON);

    public static final Key<String> CPUSET_MEMS =
            SECTION.text("vm.docker.hostConfig.CpusetMems").same(PASSED_ON);

    public static final Key<List<String>> CAP_ADD =
            SECTION.list("vm.docker.hostConfig.CapAdd").same(PASSED_ON);

    public static final Key<List<String>> CAP_DROP =
            SECTION.list("vm.docker.hostConfig.CapDrop").same(PASSED_ON);

    public static final Key<List<String>> DNS =
            SECTION.list("vm.docker.hostConfig.Dns").same(PASSED_ON);

    public static final Key<List<String>> DNS_SEARCH =
            SECTION.list("vm.docker.hostConfig.DnsSearch").same(PASSED_ON);

    public static final Key<List<String>> EXTRA_HOSTS =
            SECTION.list("vm.docker.hostConfig.ExtraHosts").same(PASSED_ON);

    public static final Key<List<String>> SECURITY_OPT =
            SECTION.list("vm.docker.hostConfig.SecurityOpt").same(PASSED_ON);

    public static final Key<Long> MEMORY =
            SECTION.number("vm.docker.hostConfig.Memory").same(PASSED_ON);

    public static final Key<Long> MEMORY_SWAP =
            SECTION.number("vm.docker.hostConfig.MemorySwap").same(PASSED_ON);

    public static final Key<Long> MEMORY_SWAPPINESS =
            SECTION.number("vm.docker.hostConfig.MemorySwappiness", 0).same(PASSED_ON);

    public static final Key<Long> CPU_SHARES =
            SECTION.number("vm.docker.hostConfig.CpuShares").same(PASSED_ON);

    public static final Key<Long> CPU_PERIOD =
            SECTION.number("vm.docker.hostConfig.CpuPeriod").same(PASSED_ON);

    public static final Key<Long> CPU_QUOTA =
            SECTION.number("vm.docker.hostConfig.CpuQuota").same(PASSED_ON);

    public static final Key<Boolean> READONLY_ROOTFS =
            SECTION.flag("vm.docker.hostConfig.ReadonlyRootfs", false).same(PASSED_ON);

    public static final Key<Boolean> OOM_KILL_DISABLE =
            SECTION.flag("vm.docker.hostConfig.OomKillDisable", false).same(PASSED_ON);

    public static final Key<String> LOG_CONFIG_TYPE = SECTION.text("vm.docker.hostConfig.LogConfig.Type")
            .different(PASSED_ON + " A Go peer ignores the variables of these keys.");

    public static final Key<Map<String, String>> LOG_CONFIG_CONFIG = SECTION.children(
                    "vm.docker.hostConfig.LogConfig.Config.*")
            .different(PASSED_ON + " A Go peer ignores the variables of these keys.");

    public static final Key<Long> BLKIO_WEIGHT = SECTION.number("vm.docker.hostConfig.BlkioWeight")
            .different("Passed to the engine for chaincode containers. Fabric overlooks it.");

    public static final Key<String> BUILDER = SECTION.text(
                    "chaincode.builder", "$(DOCKER_NS)/fabric-ccenv:$(TWO_DIGIT_VERSION)")
            .same("Image that compiles Go chaincode. The version is 3.1, also after replacing a peer of v2.5.");

    public static final Key<String> GOLANG_RUNTIME = SECTION.text(
                    "chaincode.golang.runtime", "$(DOCKER_NS)/fabric-baseos:$(TWO_DIGIT_VERSION)")
            .same("Base image of Go chaincode.");

    public static final Key<Boolean> GOLANG_DYNAMIC_LINK =
            SECTION.flag("chaincode.golang.dynamicLink", false).same("Link Go chaincode dynamically.");

    public static final Key<String> JAVA_RUNTIME = SECTION.text(
                    "chaincode.java.runtime", "$(DOCKER_NS)/fabric-javaenv:2.5")
            .different("Image that builds and runs Java chaincode. `$(TWO_DIGIT_VERSION)` is 2.5 here.");

    public static final Key<String> NODE_RUNTIME = SECTION.text(
                    "chaincode.node.runtime", "$(DOCKER_NS)/fabric-nodeenv:2.5")
            .different("Image that builds and runs Node.js chaincode. `$(TWO_DIGIT_VERSION)` is 2.5 here.");

    public static final Key<Boolean> PULL =
            SECTION.flag("chaincode.pull", false).same("Pull the runtime image for every build.");

    public static final Key<String> LOGGING_LEVEL =
            SECTION.word("chaincode.logging.level", "info").same("Log level in chaincode containers.");

    public static final Key<String> LOGGING_SHIM = SECTION.word("chaincode.logging.shim", "info")
            .inImage("warning")
            .same("Log level of the shim in chaincode containers.");

    public static final Key<String> LOGGING_FORMAT =
            SECTION.text("chaincode.logging.format").same("Log format in chaincode containers.");

    static {
        SECTION.ignored("vm.*", "Fabric does not pass other keys of `hostConfig` to the engine either.");
    }

    private DockerKeys() {}
}
