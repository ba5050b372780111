package dev.grapevine.crypto.pkcs11;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import dev.grapevine.crypto.pem.Pem;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;

/** Tokens of Debian's {@code softhsm2} in a directory of their own. */
public final class SoftHsm {
    public static final String LIBRARY = "/usr/lib/softhsm/libsofthsm2.so";
    public static final String LABEL = "ForFabric";
    public static final String PIN = "pin-98765432";
    public static final String MISSING = "SoftHSM is not installed (Debian's softhsm2)";

    private static final Path TOOL = Path.of("/usr/bin/softhsm2-util");
    private static final String CONFIGURATION = "SOFTHSM2_CONF";
    private static final int MAX_SLOTS = 16;
    /** PKCS#11 forbids closing a session during a call in it, and SoftHSM then crashes the process. */
    private static final ReadWriteLock CALLS = new ReentrantReadWriteLock();

    private final Path directory;
    private final Path configuration;

    /** Creates the token {@link #LABEL}. */
    public SoftHsm(Path directory) throws IOException {
        this.directory = directory;
        Path tokens = Files.createDirectories(directory.resolve("tokens")).toAbsolutePath();
        this.configuration = Files.writeString(
                        directory.resolve("softhsm2.conf"), "directories.tokendir = " + tokens + "\n")
                .toAbsolutePath();
        addToken(LABEL);
    }

    public static boolean isInstalled() {
        return Files.exists(Path.of(LIBRARY)) && Files.isExecutable(TOOL);
    }

    void addToken(String label) throws IOException {
        run("--init-token", "--free", "--label", label, "--so-pin", "officer", "--pin", PIN);
    }

    /** Stores a key under its SKI, as Fabric does. */
    public void add(X509Certificate certificate, PrivateKey key) throws IOException {
        add(Pkcs11Settings.ski((ECPublicKey) certificate.getPublicKey()), key);
    }

    void add(ByteString id, PrivateKey key) throws IOException {
        Path file = Files.write(
                directory.resolve("key.pem"),
                Pem.encode("PRIVATE KEY", ByteString.copyFrom(key.getEncoded())).toByteArray());
        String hex = HexFormat.of().formatHex(id.toByteArray());
        run("--import", file.toString(), "--token", LABEL, "--pin", PIN, "--label", hex, "--id", hex);
        Files.delete(file);
    }

    /** The variables with which a peer signs in the token. */
    public Map<String, String> variables() {
        return Map.of(
                CONFIGURATION,
                configuration.toString(),
                "CORE_PEER_BCCSP_DEFAULT",
                "PKCS11",
                "CORE_PEER_BCCSP_PKCS11_LIBRARY",
                LIBRARY,
                "CORE_PEER_BCCSP_PKCS11_LABEL",
                LABEL,
                "CORE_PEER_BCCSP_PKCS11_PIN",
                PIN);
    }

    /** Makes these the tokens of this JVM. The library reads its configuration only once, so only one test class can do that. */
    void useInThisProcess() {
        NativeLibrary.getInstance(Platform.C_LIBRARY_NAME)
                .getFunction("setenv")
                .invokeInt(new Object[] {CONFIGURATION, configuration.toString(), 1});
        trackCalls();
    }

    /** Lets {@link #closeAllSessions} wait for the calls of this JVM's signers. Call it before the first signer is made. */
    public static void trackCalls() {
        Cryptoki library = SharedLibrary.at(LIBRARY);
        InvocationHandler tracked = (proxy, method, arguments) -> {
            CALLS.readLock().lock();
            try {
                return method.invoke(library, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            } finally {
                CALLS.readLock().unlock();
            }
        };
        Object proxy =
                Proxy.newProxyInstance(Cryptoki.class.getClassLoader(), new Class<?>[] {Cryptoki.class}, tracked);
        Pkcs11Settings.TOKENS.put(List.of(LIBRARY, LABEL, PIN), TokenKey.Token.of((Cryptoki) proxy, LABEL, PIN));
    }

    /** Closes all sessions of this JVM between two calls and behind the back of their users, which also logs it out. */
    public static void closeAllSessions() {
        CALLS.writeLock().lock();
        try {
            closeSessionsOfAllSlots();
        } finally {
            CALLS.writeLock().unlock();
        }
    }

    private static void closeSessionsOfAllSlots() {
        NativeLibrary library = NativeLibrary.getInstance(LIBRARY);
        long[] slots = new long[MAX_SLOTS];
        long[] count = {slots.length};
        if (library.getFunction("C_GetSlotList").invokeLong(new Object[] {(byte) 1, slots, count}) != 0) {
            throw new IllegalStateException("this JVM does not use SoftHSM");
        }
        for (int index = 0; index < count[0]; index++) {
            library.getFunction("C_CloseAllSessions").invokeLong(new Object[] {slots[index]});
        }
    }

    private void run(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(TOOL.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put(CONFIGURATION, configuration.toString());
        Process tool = builder.start();
        String output = new String(tool.getInputStream().readAllBytes(), UTF_8);
        if (tool.onExit().join().exitValue() != 0) {
            throw new IOException("softhsm2-util has failed: " + output);
        }
    }
}
