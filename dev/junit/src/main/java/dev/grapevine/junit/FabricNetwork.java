package dev.grapevine.junit;

import dev.grapevine.crypto.network.Organisation;
import dev.grapevine.devnet.DevContract;
import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevNetworkBuilder;
import dev.grapevine.devnet.check.Finding;
import dev.grapevine.proto.api.PublicApi;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.hyperledger.fabric.client.Contract;
import org.hyperledger.fabric.client.Gateway;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Runs a {@link DevNetwork} for tests of JUnit 5 or later, and connects Fabric's Java client to it. In a static field, the
 * extension gives all tests of the class one network. In an instance field, it gives each test a new one.
 * With {@link #forWholeRun}, several classes share one network. The network starts before the first test, or at an earlier first use.
 *
 * <pre>
 * &#64;RegisterExtension
 * static final FabricNetwork FABRIC = FabricNetwork.of(DevContract.ofClassPath("claims"));
 *
 * &#64;Test
 * void aNameCanBeClaimed() throws Exception {
 *     FABRIC.contract("claims").submitTransaction("claim", "moon", "alice");
 * }
 * </pre>
 */
@PublicApi
public final class FabricNetwork implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /** @param scopes the IDs of the running classes and tests; the network stops when the last has ended */
    private record Run(Set<String> scopes, DevNetwork network, Gateways gateways) {}

    private final DevNetworkBuilder builder;

    /** JUnit calls no extension of a class whose instance it has failed to create, although that may have started the network. */
    private final Thread atExit = new Thread(this::stopAtExit, "grapevine-junit-exit");

    private @Nullable Run run;
    private boolean wholeRun;
    private @Nullable FindingsGuard guard;

    private FabricNetwork(DevNetworkBuilder builder) {
        this.builder = builder;
    }

    /** Creates an extension with Org1, Org2 and {@code mychannel}. */
    public static FabricNetwork of(DevContract contract) {
        return of(DevNetwork.builder().contract(contract));
    }

    /** Creates an extension with other organisations, channels, users or contracts. */
    public static FabricNetwork of(DevNetworkBuilder builder) {
        return new FabricNetwork(builder);
    }

    /**
     * Keeps the network running until all tests have ended, for classes that share a static field. A framework that caches an
     * application between test classes, as Spring does, needs this.
     *
     * @return this extension
     */
    public synchronized FabricNetwork forWholeRun() {
        wholeRun = true;
        return this;
    }

    /**
     * Makes a test fail if the network {@link DevNetwork#findings finds a bug} while it runs. A finding from the setup fails the next test.
     *
     * @param except the kinds of findings that fail no test. {@code WRITE_AFTER_RICH_QUERY} includes {@code WRITE_BEFORE_RICH_QUERY}
     * @return this extension
     */
    public synchronized FabricNetwork failingOnFindings(Finding.Kind... except) {
        guard = new FindingsGuard(List.of(except));
        return this;
    }

    /** Returns the running network, which holds back blocks, explains transactions, and saves and restores the ledgers. */
    public DevNetwork network() {
        return run().network();
    }

    /** Returns a user's connection to the peer of its organisation. The extension closes it, and it stays usable after a restore. */
    public Gateway gateway(String user, String organisation) {
        return run().gateways().of(network().user(user, organisation));
    }

    /** Returns a contract in {@code mychannel}, for {@code User1} of the first organisation. */
    public Contract contract(String name) {
        return contract(name, Organisation.USER, network().organisations().get(0));
    }

    /** Returns a contract in {@code mychannel}, for any user. */
    public Contract contract(String name, String user, String organisation) {
        return gateway(user, organisation).getNetwork(DevNetwork.CHANNEL).getContract(name);
    }

    private synchronized Run run() {
        try {
            if (run == null) {
                // These calls fail during the JVM's shutdown, when nothing would stop a new network.
                Runtime.getRuntime().removeShutdownHook(atExit);
                Runtime.getRuntime().addShutdownHook(atExit);
            }
            return started();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }

    private synchronized Run started() throws IOException {
        // Spring Boot resets the levels when it starts an application.
        PeerLogs.quieten();
        if (run == null) {
            run = new Run(new HashSet<>(), builder.start(), new Gateways());
        }
        return run;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        enter(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException {
        enter(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        checkAndLeave(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        checkAndLeave(context);
    }

    private synchronized void checkAndLeave(ExtensionContext context) throws IOException {
        try {
            if (guard != null && run != null) {
                guard.check(network().findings());
            }
        } finally {
            leave(context);
        }
    }

    private synchronized void enter(ExtensionContext context) throws IOException {
        Set<String> scopes = started().scopes();
        Runtime.getRuntime().removeShutdownHook(atExit);
        scopes.add(context.getUniqueId());
        ExtensionContext root = context.getRoot();
        if (wholeRun && scopes.add(root.getUniqueId())) {
            root.getStore(ExtensionContext.Namespace.GLOBAL).put(this, new EndOfRun(() -> leave(root)));
        }
    }

    private synchronized void leave(ExtensionContext context) throws IOException {
        if (run != null
                && run.scopes().remove(context.getUniqueId())
                && run.scopes().isEmpty()) {
            stop(run);
        }
    }

    private synchronized void stopAtExit() {
        try {
            if (run != null) {
                stop(run);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void stop(Run ending) throws IOException {
        run = null;
        try (DevNetwork network = ending.network()) {
            ending.gateways().close();
        }
    }
}
