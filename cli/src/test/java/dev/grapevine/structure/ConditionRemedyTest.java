package dev.grapevine.structure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.base.Checkout;
import dev.grapevine.ledger.lifecycle.Condition;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Names the tests that bring each condition about, follow its remedies and see it end. A new condition does not compile without one. */
class ConditionRemedyTest {
    private static final String PEER = "peer-node/src/test/java/dev/grapevine/peer/";
    private static final String MIGRATION = "peer-node/migration/src/test/java/dev/grapevine/migration/";
    private static final String LEDGER = "peer-node/ledger/src/test/java/dev/grapevine/ledger/";
    private static final String SIMULATION = "laboratory/simulation/src/test/java/dev/grapevine/simulation/";

    /** The tests are in modules that this one does not compile against. */
    private record Remedy(String testClass, String method) {}

    private static Remedy ofLedger(String method) {
        return new Remedy(PEER + "LedgerRemediesTest", method);
    }

    private static Remedy ofReplication(String method) {
        return new Remedy(PEER + "ReplicationRemediesTest", method);
    }

    private static Remedy ofPeer(String testClass, String method) {
        return new Remedy(PEER + testClass, method);
    }

    private static Remedy ofImport(String method) {
        return new Remedy(MIGRATION + "takeover/PrivateDataTakeoverTest", method);
    }

    private static Remedy simulated(String testClass, String method) {
        return new Remedy(SIMULATION + testClass, method);
    }

    private static List<Remedy> remediesOf(Condition condition) {
        return switch (condition) {
            case JOIN_FAILED ->
                List.of(
                        ofLedger("aChannelThatCannotBeTakenOverIsJoinedAgain"),
                        ofLedger("aChannelThatCannotBeTakenOverIsGivenUpByAnUnjoin"),
                        ofPeer("GossipPeerLifeTest", "saysWhyTheLedgerOfAChannelCannotBeMade"));
            case CLOSED ->
                List.of(
                        ofPeer("GossipPeerLifeTest", "triesAChannelAgainThatCouldNotBeOpened"),
                        ofPeer("GossipPeerLifeTest", "saysWhichChannelCouldNotBeOpenedAndGoesOnWithoutIt"));
            case DAMAGED -> List.of(ofLedger("aDamagedLedgerIsRepairedWhileThePeerRuns"));
            case UNWRITABLE -> List.of(ofPeer("FullDiskTest", "thePeerIsUnhealthyAndRecoversWithoutABlock"));
            case FORKED ->
                List.of(ofPeer("ForkedPeerTest", "aWrongValidationCodeMakesAPeerUnreadyUntilItsLedgerIsRebuilt"));
            case VALIDATING -> List.of(ofPeer("PeerAdminTest", "aSnapshotIsRefusedDuringARebuild"));
            case VALIDATION_STOPPED ->
                List.of(
                        ofLedger("aTakeoverWhoseValidationHasStoppedIsCompletedByARebuild"),
                        ofPeer(
                                "ConditionsTableTest",
                                "readinessIgnoresAChannelThatIsOnlyReplicatedUnlessItBlocksTheOthers"));
            case ROLLED_BACK ->
                List.of(
                        ofPeer("StoppedPeerTest", "aRollbackBlocksEndorsementUntilTheSameBlocksAreBack"),
                        ofLedger("aRollbackWhoseBlocksAreGoneEndsWhenItsFileIsDeleted"));
            case RESTORED ->
                List.of(
                        ofPeer("maintenance/RestoredPeerTest", "withoutItsFormerLedgerAPeerWaitsUntilItHasCaughtUp"),
                        ofPeer("maintenance/RestoredPeerTest", "theWaitEndsWhenItsFileIsDeleted"));
            case LACKS_EARLY_HISTORY ->
                List.of(ofLedger("aHistoryThatBeginsAtASnapshotIsRefusedUnlessItsChaincodeAcceptsIt"));
            case IMPORTING -> List.of(ofImport("aRangeQueryFailsUntilTheGoPeersValuesAreImported"));
            case SCANNING ->
                List.of(ofImport("importsTheOldSetsOfACollectionThatItsOrganisationJoinedLateHoweverSlowTheScanIs"));
            case RECOVERING_HISTORY ->
                List.of(new Remedy(LEDGER + "statedb/HistoryModeTest", "aGapIsNotServedUntilItIsFilledFromTheBlocks"));
            case LACKS_HISTORY ->
                List.of(
                        new Remedy(
                                LEDGER + "statedb/HistoryModeTest",
                                "aPruningCopiesNothingAndLeavesAGapThatOnlyARebuildFills"),
                        ofLedger("aLedgerThatLacksHistoryGetsItFromAnUnjoinAndAJoin"));
            case LACKS_FIRST_BLOCKS -> List.of(ofLedger("aPrunedLedgerGetsANewStateFromAnUnjoinAndAJoin"));
            case LACKS_ARCHIVE ->
                List.of(
                        new Remedy(
                                LEDGER + "archive/ArchiveBindingTest",
                                "nothingIsPrunedUntilTheArchiveIsConfiguredAgain"),
                        new Remedy(
                                LEDGER + "archive/ArchiveBindingTest", "anArchiveIsDetachedOnlyIfTheLossIsAccepted"));
            case ARCHIVE_FAILING ->
                List.of(
                        ofLedger("theRetentionResumesOnceItsArchiveCanBeWritten"),
                        new Remedy(
                                LEDGER + "archive/ArchiveFaultsTest",
                                "aDamagedBlockIsUnavailableUntilItsObjectIsRestored"));
            case EXCLUDED ->
                List.of(
                        ofPeer(
                                "ValidatingPeerTest",
                                "aPeerWhoseCaIsAddedAfterTheGenesisBlockListsItselfAndEndorsesForItsGateway"),
                        ofPeer("ExclusionTest", "anOrganisationThatSharesAnotherChannelGetsNothingOfThisOne"));
            case HALTED -> List.of(ofReplication("aPeerWithAnotherChainIsUnjoinedAndJoinedAgain"));
            case NOT_COMMITTING ->
                List.of(simulated("HealthTest", "aPeerThatCommitsSlowlyIsWellAndOneThatHasStoppedSaysWhatItIsDoing"));
            case MAINTENANCE -> List.of(ofReplication("aPeerResumesWhenTheOrderingServiceLeavesMaintenanceMode"));
            case UNSERVED ->
                List.of(
                        simulated(
                                "FarBehindTest",
                                "aFollowerOfAPrunedLeaderThatCannotReachTheOrderingServiceIsNotReadyAndSaysWhy"),
                        ofReplication("aFollowerWhoseBlocksNobodyServesIsUnjoinedAndJoinedFromASnapshot"));
            case STALLED -> List.of(simulated("HealthTest", "aPeerThatGetsNoBlocksWhileAnotherHasThemSaysSo"));
            case FALLING_BEHIND -> List.of(simulated("HealthTest", "aPeerThatFallsBehindIsWellAgainOnAFasterDisk"));
            case NO_ORDERER ->
                List.of(simulated(
                        "availability/LeaderWithoutOrdererTest",
                        "aLeaderReportsThatItIsCutOffUntilItReachesAnOrdererAgain"));
        };
    }

    @ParameterizedTest
    @EnumSource
    void theTestsOfItsRemediesExist(Condition condition) {
        assertThat(remediesOf(condition))
                .isNotEmpty()
                .allSatisfy(remedy -> assertThat(Checkout.path(remedy.testClass() + ".java"))
                        .content()
                        .withFailMessage("%s does not exist", remedy)
                        .containsPattern("Test\\n(\\s+@.*\\n)*\\s+void " + remedy.method() + "\\("));
    }
}
