package dev.grapevine.cli.dev;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.grapevine.devnet.DevNetwork;
import dev.grapevine.devnet.DevNetworkBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** A mistake in the description of a network is reported before any node starts. */
class NetworkOptionsTest {
    @TempDir
    Path directory;

    private static void start(String... arguments) throws IOException {
        DevNetworkBuilder builder = DevNetwork.builder();
        CommandLine.populateCommand(new NetworkOptions(), arguments).applyTo(builder);
        builder.start().close();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    --orgs Org1,org1 | the organisation org1 is given twice
    --orgs ../Org1 | '../Org1' is not a valid organisation
    --orgs Orderer | 'Orderer' is not a valid organisation
    --define-org Bank:peers=6 | 6 peers are not possible; an organisation has 1 to 5
    --define-org Bank:peers=two | 'two' is not a number of peers for Bank
    --define-org Bank:msp=bank | 'Bank:msp=bank' is not a valid --define-org
    --define-org Bank:mspId=a_b | 'a_b' is not a valid MSP ID
    --define-org Bank:domain=../bank | '../bank' is not a valid domain
    --orgs Org1 --define-org Bank:mspId=Org1MSP | the MSP ID Org1MSP is given twice
    --orgs Org1 --define-org Bank:domain=ORG1.example.com | the domain ORG1.example.com is given twice
    --orderer-domain a/b | 'a/b' is not a valid domain
    -c Trade | 'Trade' is not a valid channel
    -c trade=Org3 | there is no organisation 'Org3'; the network has Org1, Org2
    --user alice | 'alice' is not a valid --user
    --user alice@Org1:auditor | 'alice@Org1:auditor' is not a valid --user
    --user admin@Org1 | 'admin' is not a valid user
    --user alice@Org1MSP | there is no organisation 'Org1MSP'
    --enroll alice | 'alice' is not a valid --enroll
    --enroll a/b@example.com@Org1:mail=a@b | 'a/b@example.com' is not a valid user
    --user a@example.com@Org1 --enroll a@example.com@Org1 | the user a@example.com@Org1 is given twice
    --registrar boss:secret | 'boss:secret' is not a valid --registrar
    --registrar boss@Org1 | 'boss@Org1' is not a valid --registrar
    --registrar boss@Org3:a@b:c | there is no organisation 'Org3'
    --registrar boss@Org1:a --registrar boss@Org1:b | the registrar boss@Org1 is given twice
    --debug | the contract's directory is missing
    --side-effects | the contract's directory is missing
    --init-required | the contract's directory is missing
    nowhere --first-call [Init | '[Init' is not a valid --first-call
    nowhere --first-call ["Init",1] | '["Init",1]' is not a valid --first-call
    nowhere | there is no directory
    nowhere -n a/b | 'a/b' is not a valid chaincode name
    nowhere --policy OR(A) | the policy OR(A) lacks
    """)
    void aWrongOptionIsNamed(String arguments, String error) {
        assertThatThrownBy(() -> start(arguments.split(" ", -1))).hasMessageStartingWith(error);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
    organizations: [Org1] | dev.yaml: organizations is not a known key; the keys are organisations,
    organisations: Org1 | dev.yaml: organisations must be a list
    organisations: [ | dev.yaml is not YAML
    organisations: {Bank: {msp: bank}} | dev.yaml: organisations: Bank: msp is not a known key
    channels: [trade] | dev.yaml: channels must be a mapping
    users: {alice: {}} | dev.yaml: users: alice names no organisation
    users: {alice@Org1: {role: [a]}} | dev.yaml: users: alice@Org1: role must be a text
    enroll: {alice: {}} | dev.yaml: enroll: alice names no organisation
    registrars: {boss: secret} | dev.yaml: registrars: boss names no organisation
    registrars: {boss@Org1: {}} | dev.yaml: registrars: boss@Org1 must be a text
    stateDatabase: sqlite | dev.yaml: stateDatabase must be couchdb or leveldb
    contracts: {basic: {}} | dev.yaml: contracts: basic has no directory
    contracts: {basic: {directory: ., debug: 2}} | dev.yaml: contracts: basic: debug must be true or false
    contracts: {basic: {directory: ., sideEffects: 2}} | dev.yaml: contracts: basic: sideEffects must be true or false
    contracts: {basic: {directory: ., firstCall: Init}} | dev.yaml: contracts: basic: firstCall must be a list
    contracts: {basic: {directory: .}} | holds no contract
    """)
    void aMistakeInTheFileIsNamedWithItsPlace(String yaml, String error) throws IOException {
        Path file = Files.writeString(directory.resolve("dev.yaml"), yaml);

        assertThatThrownBy(() -> start("--config", file.toString()))
                .hasMessageContaining(error)
                .hasMessageStartingWith(directory.toString());
    }
}
