package dev.grapevine.node.doctor;

import java.net.Socket;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/** Takes note of the certificates that a server shows, and believes it: they are judged afterwards, with what else is known by then. */
final class ShownCertificates extends X509ExtendedTrustManager {
    private volatile List<X509Certificate> certificates = List.of();

    /** The leaf first; none before a server has shown any. */
    List<X509Certificate> certificates() {
        return certificates;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType) {
        certificates = List.of(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket) {
        checkServerTrusted(chain, authType);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType) {
        throw onlyForServers();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine) {
        throw onlyForServers();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket) {
        throw onlyForServers();
    }

    private static UnsupportedOperationException onlyForServers() {
        return new UnsupportedOperationException("this is for servers only");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}
