package dev.grapevine.crypto.sign;

import static dev.grapevine.crypto.sign.KeyTables.SIGHTINGS;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPairGenerator;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyTablesTest {
    private static final int WIDTH = 4;
    /** A table grows by one row for each signature, after the generator's. */
    private static final int UNTIL_COMPLETE = SIGHTINGS + 100;

    private final Random random = new Random(1);
    private KeyTables tables = new KeyTables(2, WIDTH);

    /** A client's signatures go through the calls that a verifier makes, without any arithmetic. */
    private final class Client {
        final CurveKey key = CurveKey.of(CurveKey.scalar(random));
        KeyTables.Key counted = tables.of(key.key());

        boolean needsProvider() {
            if (counted.table() == null) {
                counted.noteSighting();
                return true;
            }
            counted.noteAttempt(true);
            return false;
        }

        Client sign(int times) {
            IntStream.range(0, times).forEach(time -> needsProvider());
            return this;
        }

        void forge() {
            if (counted.table() != null) {
                counted.noteAttempt(false);
            }
        }
    }

    @Test
    void aKeyGetsATableOnceItHasBeenSeenOften() {
        Client client = new Client();

        assertThat(client.sign(SIGHTINGS - 1).needsProvider()).isTrue();
        assertThat(client.sign(UNTIL_COMPLETE - SIGHTINGS).needsProvider()).isFalse();
    }

    @Test
    void aNewVerifierOfAKeyFindsItsTable() {
        Client client = new Client().sign(UNTIL_COMPLETE);
        client.counted = tables.of(client.key.key());

        assertThat(client.needsProvider()).isFalse();
    }

    @Test
    void aFullBudgetGivesUpTheTableOfAnIdleKey() {
        Client idle = new Client().sign(UNTIL_COMPLETE);
        Client second = new Client().sign(UNTIL_COMPLETE);
        Client third = new Client().sign(UNTIL_COMPLETE);

        assertThat(Stream.of(idle, second, third).map(Client::needsProvider)).containsExactly(true, false, false);
    }

    @Test
    void busyKeysDoNotDisplaceEachOther() {
        List<Client> clients = List.of(new Client(), new Client(), new Client());
        IntStream.range(0, UNTIL_COMPLETE).forEach(round -> clients.forEach(Client::needsProvider));

        for (int round = 0; round < UNTIL_COMPLETE; round++) {
            assertThat(clients.stream().map(Client::needsProvider)).containsExactly(false, false, true);
        }
    }

    @Test
    void keysThatAreDroppedOnceTheyHaveATableExhaustTheCredit() {
        tables = new KeyTables(100, WIDTH);
        for (int key = 0; key < KeyTables.TABLES_ON_CREDIT; key++) {
            new Client().sign(SIGHTINGS);
        }

        assertThat(new Client().sign(UNTIL_COMPLETE).needsProvider()).isTrue();
    }

    @Test
    void aFloodOfInvalidSignaturesSuspendsTheTablesUntilValidOnesReturn() {
        Client client = new Client().sign(UNTIL_COMPLETE);
        int flood = 0;
        while (!client.needsProvider() && flood++ < 1_000) {
            IntStream.range(0, 100).forEach(time -> client.forge());
        }

        assertThat(flood).isLessThan(100);
        assertThat(client.sign(100).needsProvider()).isFalse();
    }

    @Test
    void theSystemPropertySwitchesTheTablesOff() {
        System.setProperty(KeyTables.PROPERTY, "false");
        try {
            tables = KeyTables.withinBudget();
        } finally {
            System.clearProperty(KeyTables.PROPERTY);
        }

        assertThat(new Client().sign(UNTIL_COMPLETE).needsProvider()).isTrue();
    }

    @Test
    void aKeyOnAnotherCurveGetsNoTable() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp384r1"));

        assertThat(TableCheck.supports((ECPublicKey) generator.generateKeyPair().getPublic()))
                .isFalse();
    }
}
