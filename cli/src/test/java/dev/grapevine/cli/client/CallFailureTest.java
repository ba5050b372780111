package dev.grapevine.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Any;
import dev.grapevine.comm.grpc.ClientChannels;
import dev.grapevine.comm.grpc.HealthCheck;
import dev.grapevine.comm.grpc.host.HostResolver;
import dev.grapevine.comm.grpc.host.ProxyRule;
import dev.grapevine.proto.Endpoint;
import io.grpc.ManagedChannel;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.protobuf.StatusProto;
import java.io.IOException;
import java.net.ConnectException;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.security.cert.CertificateExpiredException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.hyperledger.fabric.protos.gateway.ErrorDetail;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The user reads a sentence with an option to set, not gRPC's description of a failed connection. */
class CallFailureTest {
    private static final TlsFiles PLAIN = new TlsFiles(null, null, null);
    private static final TlsFiles MUTUAL =
            new TlsFiles(Path.of("ca.crt"), Path.of("client.crt"), Path.of("client.key"));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "not an SSL/TLS record: 485454502f312e | leave out --tls-ca",
                "its TLS certificate is not from a trusted CA: its issuer is CN=ca | not issued by a CA in" + " ca.crt",
                "Received fatal alert: certificate_unknown | does not accept the TLS certificate in client.crt",
                "Received fatal alert: certificate_required | does not accept the TLS certificate in client.crt",
                "the certificate is not for peer0 but for peer1, localhost | for peer1, localhost; give one of these"
                        + " in --peer"
            })
    void aFailedHandshakeNamesTheOptionToSet(String said, String expected) {
        Throwable cause = new IOException("ssl exception", new IOException(said));

        assertThat(CallFailure.sentence("peer0:7051", "--peer", MUTUAL, Status.UNAVAILABLE.withCause(cause)))
                .contains(expected, "peer0");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "its TLS certificate is not from a trusted CA: its issuer is CN=ca",
                "Received fatal alert: certificate_unknown"
            })
    void aRefusedCertificateComesWithTheLibrarysReason(String said) {
        Throwable cause = new IOException("ssl exception", new IOException(said));

        assertThat(CallFailure.sentence("peer0:7051", "--peer", MUTUAL, Status.UNAVAILABLE.withCause(cause)))
                .contains(".crt (" + said + "); ");
    }

    @Test
    void aRefusedConnectionNamesTheOptionInAnyLanguage() {
        Status refused = Status.UNAVAILABLE.withCause(new ConnectException("Verbindungsaufbau abgelehnt"));

        assertThat(CallFailure.sentence("peer0:7051", "--peer", PLAIN, refused))
                .isEqualTo("nobody listens at peer0:7051; check --peer");
    }

    @Test
    void aFailureAtTheProxyBlamesNoOption() {
        NameResolverProvider resolver = new HostResolver.Provider(
                host -> {
                    throw new UnknownHostException(host);
                },
                new ProxyRule(Map.of("HTTPS_PROXY", "ann:secret@proxy.test:3128")),
                1);
        NameResolverRegistry.getDefaultRegistry().register(resolver);
        ManagedChannel channel =
                ClientChannels.to(new Endpoint("peer0", 7051), null).build();
        try {
            CompletableFuture<Status> end = new CompletableFuture<>();
            HealthCheck.send(channel, Duration.ofMinutes(1), end::complete);

            assertThat(CallFailure.sentence("peer0:7051", "--peer", PLAIN, end.join()))
                    .isEqualTo("unknown host proxy.test for the proxy proxy.test:3128 of HTTPS_PROXY");
        } finally {
            channel.shutdownNow();
            NameResolverRegistry.getDefaultRegistry().deregister(resolver);
        }
    }

    @Test
    void theCauseOfAnOverloadedEndorserComesFirst() {
        ErrorDetail detail = ErrorDetail.newBuilder()
                .setAddress("peer1:7051")
                .setMspId("Org1MSP")
                .setMessage("RESOURCE_EXHAUSTED: error in simulation: too many long queries; try again")
                .build();
        com.google.rpc.Status refusal = com.google.rpc.Status.newBuilder()
                .setCode(Status.Code.UNAVAILABLE.value())
                .addDetails(Any.pack(detail))
                .build();

        assertThat(CallFailure.ofGateway("peer0:7051", StatusProto.toStatusRuntimeException(refusal))
                        .orElseThrow())
                .startsWith("too many long queries; try again\n");
    }

    @Test
    void aCauseWithoutAMessageIsNamed() {
        assertThat(CallFailure.sentence(
                        "peer0:7051", "--peer", MUTUAL, Status.UNAVAILABLE.withCause(new ClosedChannelException())))
                .isEqualTo("peer0:7051 cannot be reached: the connection was closed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"certificate_required", "bad_certificate", "handshake_failure"})
    void noCertificateIsBlamedWhereNoneWasGiven(String alert) {
        Status status = Status.UNAVAILABLE.withCause(new IOException("Received fatal alert: " + alert));

        assertThat(CallFailure.sentence("peer0:7051", "--peer", new TlsFiles(Path.of("ca.crt"), null, null), status))
                .contains(
                        "asks for a TLS certificate",
                        "(Received fatal alert: " + alert + ")",
                        "give --tls-cert and --tls-key");
    }

    @Test
    void soDoesAConnectionWithoutTls() {
        Status status = Status.UNAVAILABLE.withCause(new IOException("Connection reset by peer"));

        assertThat(CallFailure.sentence("peer0:7051", "--peer", PLAIN, status)).contains("give --tls-ca");
        assertThat(CallFailure.sentence(
                        "peer0:7051",
                        "--peer",
                        PLAIN,
                        Status.UNAVAILABLE.withDescription("Network closed for unknown reason")))
                .contains("give --tls-ca");
    }

    @Test
    void aCallerOfAnotherOrganisationLooksAtItsMspId() {
        Status status = Status.PERMISSION_DENIED.withDescription(
                "other-organisation: expected MSP ID cluster, received Org1MSP");

        assertThat(CallFailure.sentence("web1:7946", "--peer", MUTUAL, status))
                .contains("expected MSP ID cluster", "check --msp-id");
    }

    @Test
    void anExpiredServerCertificateIsCalledExpired() {
        Status status =
                Status.UNAVAILABLE.withCause(new IOException(new CertificateExpiredException("NotAfter: Tue Dec 29")));

        assertThat(CallFailure.sentence("peer0:7051", "--peer", MUTUAL, status))
                .contains("its TLS certificate has expired", "Tue Dec 29");
    }
}
