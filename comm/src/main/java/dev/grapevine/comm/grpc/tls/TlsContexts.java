package dev.grapevine.comm.grpc.tls;

import com.google.common.base.Suppliers;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2SecurityUtil;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNames;
import io.grpc.netty.shaded.io.netty.handler.ssl.ApplicationProtocolNegotiator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.DelegatingSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.OpenSslSessionTicketKey;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.netty.shaded.io.netty.handler.ssl.SupportedCipherSuiteFilter;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Netty's TLS contexts, with TLS 1.2 and 1.3 and ALPN h2.
 *
 * <p>A resumed session would skip the certificate check, even if the CA has been withdrawn. So a server issues tickets that no later
 * connection can read. A client keeps no sessions with the bundled BoringSSL, and keeps them for one second, the minimum, with Java's TLS.
 */
public final class TlsContexts {
    private static final String[] VERSIONS = {"TLSv1.3", "TLSv1.2"};

    private static final ServerTlsChoice SERVERS = new ServerTlsChoice();

    private TlsContexts() {}

    /** Returns a server's context, which meets the hosts in {@code clients} with Java's implementation. */
    public static SslContext server(TlsSettings settings, ClientTrust trust, JdkTlsFallback clients) {
        SingleKeyManager own = new SingleKeyManager(settings.server());
        SslContext first = server(settings, trust, own, own.isRare());
        boolean bundled = first instanceof OpenSslContext;
        // Java's TLS accepts the tickets of a context long after its session timeout, so each connection gets a new
        // context.
        return new EitherTls(
                new UselessTickets(first),
                () -> server(settings, trust, own, true),
                host -> !bundled || clients.contains(host));
    }

    private static SslContext server(TlsSettings settings, ClientTrust trust, SingleKeyManager own, boolean java) {
        SslContextBuilder builder = SslContextBuilder.forServer(own)
                .trustManager(trust)
                .clientAuth(settings.clientAuthRequired() ? ClientAuth.REQUIRE : ClientAuth.OPTIONAL);
        return build(builder, java);
    }

    /** Returns a client's context. With {@code anywhere}, a server's certificate may name any host. */
    public static SslContext client(Optional<? extends KeyManager> own, List<X509Certificate> roots, boolean anywhere) {
        return own.filter(key -> key instanceof SingleKeyManager one && one.isRare())
                        .isPresent()
                ? client(own, roots, anywhere, true)
                : new EitherTls(
                        client(own, roots, anywhere, false),
                        Suppliers.memoize(() -> client(own, roots, anywhere, true))::get,
                        host -> false);
    }

    /** With {@code java}, the context uses Java's implementation, which needs no second attempt whatever the server's key is. */
    public static SslContext client(
            Optional<? extends KeyManager> own, List<X509Certificate> roots, boolean anywhere, boolean java) {
        SslContextBuilder builder = SslContextBuilder.forClient().trustManager(new ServerTrust(roots, anywhere));
        own.ifPresent(builder::keyManager);
        return build(builder, java);
    }

    private static SslContext build(SslContextBuilder builder, boolean java) {
        try {
            SslContext context = (java ? withJava(builder) : TlsProvider.configure(builder))
                    .protocols(VERSIONS)
                    .sessionCacheSize(1)
                    .sessionTimeout(1)
                    .build();
            forgetSessions(context);
            return context;
        } catch (SSLException e) {
            throw new IllegalArgumentException("cannot create a TLS context from the certificate and key: " + e, e);
        }
    }

    /** As gRPC has it, without the proof that Java can do this, for which it reads all authorities that Java brings. */
    private static SslContextBuilder withJava(SslContextBuilder builder) {
        return builder.sslProvider(SslProvider.JDK)
                .ciphers(Http2SecurityUtil.CIPHERS, SupportedCipherSuiteFilter.INSTANCE)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2));
    }

    private static void forgetSessions(SslContext context) {
        if (context instanceof OpenSslContext bundled) {
            bundled.sessionContext().setSessionCacheEnabled(false);
        }
    }

    /**
     * TLS by the bundled BoringSSL, which is fast, or by Java's implementation, which takes more kinds of keys from the other side. Who has such a key
     * cannot be told before a handshake: BoringSSL does not offer to take one, so the other side withholds its certificate or gives up.
     */
    private static final class EitherTls extends SslContext {
        private final SslContext bundled;
        private final Supplier<SslContext> java;
        private final Predicate<String> rare;

        /**
         * @param java called for each connection that needs it, and no earlier: it brings hundreds of classes with it
         * @param rare whether a host that has dialled us is met with Java's implementation
         */
        EitherTls(SslContext bundled, Supplier<SslContext> java, Predicate<String> rare) {
            this.bundled = bundled;
            this.java = java;
            this.rare = rare;
        }

        private SslContext of(boolean withJava) {
            return withJava ? java.get() : bundled;
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers) {
            return of(rare.test(JdkTlsFallback.arriving())).newEngine(buffers);
        }

        @Override
        public SSLEngine newEngine(ByteBufAllocator buffers, String host, int port) {
            return isClient()
                    ? SERVERS.newEngine(host, port, withJava -> of(withJava).newEngine(buffers, host, port))
                    : newEngine(buffers);
        }

        @Override
        public boolean isClient() {
            return bundled.isClient();
        }

        @Override
        public List<String> cipherSuites() {
            return bundled.cipherSuites();
        }

        @Override
        @SuppressWarnings("deprecation") // every context must have it
        public ApplicationProtocolNegotiator applicationProtocolNegotiator() {
            return bundled.applicationProtocolNegotiator();
        }

        @Override
        public SSLSessionContext sessionContext() {
            return bundled.sessionContext();
        }
    }

    /**
     * A server's TLS context whose session tickets are good for nothing. Netty's servers issue them whatever their cache is set
     * to, and the option that stops them is out of reach; so every connection begins with a new ticket key, under which no
     * ticket of an earlier one can be read, and the client shakes hands in full.
     */
    private static final class UselessTickets extends DelegatingSslContext {
        private final SslContext context;
        private final SecureRandom random = new SecureRandom();

        UselessTickets(SslContext context) {
            super(context);
            this.context = context;
        }

        @Override
        protected void initEngine(SSLEngine engine) {
            if (context instanceof OpenSslContext bundled) {
                bundled.sessionContext()
                        .setTicketKeys(new OpenSslSessionTicketKey(
                                randomBytes(OpenSslSessionTicketKey.NAME_SIZE),
                                randomBytes(OpenSslSessionTicketKey.HMAC_KEY_SIZE),
                                randomBytes(OpenSslSessionTicketKey.AES_KEY_SIZE)));
            }
        }

        private byte[] randomBytes(int size) {
            byte[] bytes = new byte[size];
            random.nextBytes(bytes);
            return bytes;
        }
    }

    /** A client's trust in a server's certificate: it must be of one of the roots, and name the host that was dialled unless any will do. */
    private static final class ServerTrust extends EngineTrust {
        private final X509ExtendedTrustManager anchored;
        private final boolean anywhere;

        ServerTrust(List<X509Certificate> roots, boolean anywhere) {
            this.anywhere = anywhere;
            this.anchored = TlsTrust.manager(roots);
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            SERVERS.shown(engine, TlsKeyKind.of(chain[0]));
            // Without the engine, because its parameters have no say in whether the host is checked.
            anchored.checkServerTrusted(chain, authType);
            if (!anywhere) {
                DialledHost.of(engine).requireIn(chain[0]);
            }
        }
    }
}
