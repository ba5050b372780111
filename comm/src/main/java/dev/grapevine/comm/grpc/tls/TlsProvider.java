package dev.grapevine.comm.grpc.tls;

import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Selects the JDK's TLS where gRPC's bundled BoringSSL could end the process. That library needs symbols of glibc, so it crashes on musl while it is
 * loaded. Netty's system property is the only way to keep it from loading, and an application's own value of that property stays.
 */
public final class TlsProvider {
    private static final String JDK_ONLY = "io.grpc.netty.shaded.io.netty.handler.ssl.noOpenSsl";
    private static final boolean MUSL = runsOnMusl();

    private TlsProvider() {}

    /** Sets the provider, ciphers and ALPN for gRPC. */
    public static SslContextBuilder configure(SslContextBuilder builder) {
        select();
        return GrpcSslContexts.configure(builder);
    }

    /** This must run before the first TLS context of the process is built. */
    public static void select() {
        if (MUSL) {
            System.getProperties().putIfAbsent(JDK_ONLY, "true");
        }
    }

    /** A system with glibc may have musl installed too, so only the libraries of this process count. */
    private static boolean runsOnMusl() {
        try (InputStream mappings = new FileInputStream("/proc/self/maps")) {
            return new String(mappings.readAllBytes(), StandardCharsets.ISO_8859_1).contains("/ld-musl-");
        } catch (IOException notLinux) {
            return false;
        }
    }
}
