package dev.grapevine.cli.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class LogbackLevelsTest {
    private final LogbackLevels levels = new LogbackLevels();

    @AfterEach
    void restore() {
        levels.activate("warn");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    info | info
    FATAL | fatal
    '' | info
    gossip=debug | gossip=debug:info
    error:msp,gossip.state=WARNING | gossip.state=warn:msp=warn:error
    """)
    void theSpecIsReadBackAsAGoPeerNormalisesIt(String set, String read) {
        levels.activate("error:earlier=debug");
        levels.activate(set);

        assertThat(levels.current()).isEqualTo(read);
    }

    @Test
    void aWrongSpecIsRefusedInFabricsWords() {
        assertThatThrownBy(() -> levels.activate("info:msp=loud"))
                .hasMessageStartingWith("invalid logging specification 'info:msp=loud': bad segment 'msp=loud'");
    }

    @Test
    void theDebugLevelLeavesOutTheAwsSdkWhichWouldLogSessionTokens() {
        levels.activate("debug");

        assertThat(LoggerFactory.getLogger("software.amazon.awssdk.http.auth").isDebugEnabled())
                .isFalse();
    }

    @Test
    void nettyDoesNotWarnAboutHardwareAddresses() {
        levels.activate("info");

        assertThat(LoggerFactory.getLogger("io.grpc.netty.shaded.io.netty.util.internal.MacAddressUtil")
                        .isWarnEnabled())
                .isFalse();
    }
}
