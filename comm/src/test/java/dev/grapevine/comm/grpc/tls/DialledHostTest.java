package dev.grapevine.comm.grpc.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.comm.grpc.TestCa;
import java.security.cert.CertificateParsingException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialledHostTest {
    private static final TestCa CA = new TestCa("tls-ca");

    private static boolean isNamed(String host, String inCertificate) throws CertificateParsingException {
        return new DialledHost(host).isNamedBy(CA.issue(inCertificate).chain().get(0));
    }

    @ParameterizedTest
    @CsvSource({
        "peer0.example.com, peer0.example.com",
        "PEER0.example.com, peer0.EXAMPLE.com",
        "peer0.example.com., peer0.example.com",
        "peer0_org1, peer0_org1",
        "peer0.2, peer0.2",
        "peer-, peer-",
        "peer0_org1.example.com, *.example.com",
        "127.0.0.1, 127.0.0.1",
        "[::1], 0:0:0:0:0:0:0:1",
        "[::1%nowhere0], ::1",
        "::ffff:10.0.0.1, 10.0.0.1",
        "-odd, -odd",
        "a..b, a..b",
    })
    void findsAHostInACertificateThatNamesIt(String host, String inCertificate) throws Exception {
        assertThat(isNamed(host, inCertificate)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "peer0.example.com, peer1.example.com",
        "example.com, *.example.com",
        "a.b.example.com, *.example.com",
        "peer0.example.com, peer*.example.com",
        "peer0.example.com, peer0.*.com",
        "peer0.example.com, peer0.example.com.",
        "-odd.example.com, *.example.com",
        "peer0.com, *",
        "peer0, *",
        "127.0.0.1, 127.0.0.2",
        "127.0.0.1, host-127.0.0.1",
        "., .",
    })
    void findsItInNoOther(String host, String inCertificate) throws Exception {
        assertThat(isNamed(host, inCertificate)).isFalse();
    }

    @Test
    void hasNoUseForTheCommonName() throws Exception {
        assertThat(new DialledHost("tls-ca").isNamedBy(CA.certificate())).isFalse();
    }
}
