package dev.grapevine.base.settings;

import java.time.Duration;

/** Declares the keys of chaincode execution and launches. */
public final class ChaincodeKeys {
    public static final Section SECTION = new Section("Chaincode");

    public static final Key<String> LISTEN_ADDRESS = SECTION.text("peer.chaincodeListenAddress")
            .defaultNote("the host of `peer.address`, port 7052")
            .different("Where launched chaincode registers. The port is opened at the first launch that needs it, or"
                    + " at start in dev mode.");

    public static final Key<String> ADDRESS = SECTION.text("peer.chaincodeAddress")
            .defaultNote("the listen address")
            .same("Address that launched chaincode dials. If the listen address has no real host, the host of "
                    + "`peer.address` is used.");

    public static final Key<Duration> EXECUTE_TIMEOUT = SECTION.duration("chaincode.executetimeout", "30s")
            .different("Timeout of a chaincode invocation. A Go peer replaces a value below 1s with 30s.");

    public static final Key<Duration> STARTUP_TIMEOUT = SECTION.duration("chaincode.startuptimeout", "300s")
            .goPeerDefault("5s")
            .different("Timeout for a chaincode to be built, launched and registered; at least 5s, which is Fabric's"
                    + " default.");

    /** Fabric's default is zero, which would select Grapevine's default here. The execute timeout outlasts both. */
    public static final Key<Duration> INSTALL_TIMEOUT = SECTION.duration("chaincode.installTimeout", "300s")
            .goPeerDefault("1s")
            .different("How long an installation waits for its build; at least `chaincode.executetimeout`, which is "
                    + "Fabric's default. A build is aborted only after an hour, or after this timeout if longer.");

    public static final Key<String> MODE = SECTION.text("chaincode.mode", "net")
            .different("With `dev`, you start chaincode yourself and it needs no package. The peer refuses to start "
                    + "in dev mode with TLS.");

    public static final Key<Object> EXTERNAL_BUILDERS = SECTION.mappings("chaincode.externalBuilders")
            .different("List of `name`, `path` and `propagateEnvironment`, asked in order. Packages of the types "
                    + "`ccaas` and `external` need no builder.");

    static {
        SECTION.ignored(
                "chaincode.*",
                "System chaincodes are always enabled, and the shim's batches have Fabric's default sizes.");
    }

    private ChaincodeKeys() {}
}
