package dev.grapevine.peer.config;

import dev.grapevine.docker.DockerSettings;
import dev.grapevine.node.config.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads {@code vm} and the keys of {@code chaincode} that concern containers. */
record DockerReader(Settings settings) {
    private static final String ENDPOINT = "vm.endpoint";
    private static final String TLS = "vm.docker.tls.";
    private static final String HOST = "vm.docker.hostConfig.";
    private static final String LOGGING = "chaincode.logging.";

    /** The keys of the engine's HostConfig that a Go peer passes on. */
    private static final List<String> TEXTS =
            List.of("NetworkMode", "IpcMode", "PidMode", "UTSMode", "CgroupParent", "CpusetCpus", "CpusetMems");

    private static final List<String> LISTS =
            List.of("CapAdd", "CapDrop", "Dns", "DnsSearch", "ExtraHosts", "SecurityOpt");
    private static final List<String> NUMBERS =
            List.of("Memory", "MemorySwap", "MemorySwappiness", "CpuShares", "CpuPeriod", "CpuQuota", "BlkioWeight");
    private static final List<String> FLAGS = List.of("ReadonlyRootfs", "OomKillDisable");

    private static final Set<String> LEVELS = Set.of("debug", "info", "warn", "error", "dpanic", "panic", "fatal");

    /** Empty if Docker is switched off, which an empty variable does whatever the file says. */
    Optional<DockerSettings> read() {
        DockerSettings docker = new DockerSettings(
                settings.isEmptied(ENDPOINT) ? "" : settings.text(ENDPOINT, ""),
                tls(),
                settings.text("peer.networkId", ""),
                settings.text("peer.id", ""),
                images(),
                hostConfig(),
                List.of(
                        "CORE_CHAINCODE_LOGGING_LEVEL=" + level("level"),
                        "CORE_CHAINCODE_LOGGING_SHIM=" + level("shim"),
                        "CORE_CHAINCODE_LOGGING_FORMAT=" + settings.text(LOGGING + "format", "")),
                settings.flag("vm.docker.attachStdout", false));
        return docker.endpoint().isEmpty() ? Optional.empty() : Optional.of(docker);
    }

    private Optional<DockerSettings.Tls> tls() {
        DockerSettings.Tls files = new DockerSettings.Tls(
                settings.path(TLS + "ca.file"), settings.path(TLS + "cert.file"), settings.path(TLS + "key.file"));
        return settings.flag(TLS + "enabled", false) ? Optional.of(files) : Optional.empty();
    }

    private DockerSettings.Images images() {
        DockerSettings.Images fabric = DockerSettings.Images.defaults();
        return new DockerSettings.Images(
                settings.text("chaincode.builder", fabric.goBuilder()),
                settings.text("chaincode.golang.runtime", fabric.goRuntime()),
                settings.text("chaincode.java.runtime", fabric.javaRuntime()),
                settings.text("chaincode.node.runtime", fabric.nodeRuntime()),
                settings.flag("chaincode.golang.dynamicLink", fabric.dynamicLink()),
                settings.flag("chaincode.pull", fabric.pull()));
    }

    private Map<String, Object> hostConfig() {
        Map<String, Object> config = new HashMap<>(Map.of("NetworkMode", "host", "MemorySwappiness", 0L));
        for (String name : TEXTS) {
            text(name).ifPresent(text -> config.put(name, text));
        }
        for (String name : LISTS) {
            List<String> values = settings.list(HOST + name);
            if (!values.isEmpty()) {
                config.put(name, values);
            }
        }
        for (String name : NUMBERS) {
            text(name).ifPresent(text -> config.put(name, number(name, text)));
        }
        FLAGS.forEach(name -> config.put(name, settings.flag(HOST + name, false)));
        config.put(
                "LogConfig",
                Map.of("Type", text("LogConfig.Type").orElse(""), "Config", settings.below(HOST + "LogConfig.Config")));
        return config;
    }

    private Optional<String> text(String name) {
        return Optional.of(settings.text(HOST + name, "")).filter(text -> !text.isEmpty());
    }

    /** Helm writes large numbers with an exponent, which a Go peer accepts. */
    private long number(String name, String text) {
        Optional<Long> number = Settings.wholeNumber(text);
        if (number.isEmpty()) {
            settings.tolerate(HOST + name, text, "it must be a whole number without a unit", 0);
        }
        return number.orElse(0L);
    }

    /** A level by the name that Fabric's logger gives it. */
    private String level(String key) {
        String level = settings.word(LOGGING + key, "info");
        return switch (level) {
            case "warning" -> "warn";
            case "critical" -> "error";
            default -> LEVELS.contains(level) ? level : "info";
        };
    }
}
