package dev.grapevine.gossipservice.supply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.grapevine.gossipservice.supply.SupplyFacts.Fact;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each rule has a row. A story is a sequence of steps, which {@code >} separates. A step adds facts, removes those with a minus, sets the rank with
 * {@code #}, and lets milliseconds pass. It begins ten seconds after the start, in a supplied follower with the fallback and pushes.
 */
class SupplyDecisionTest {
    private static final String ALONE = "-SUPPLIED -SIBLING_PULLS";

    private static SupplyDecision after(String story) {
        return story.startsWith("start ")
                ? play("HAS_FALLBACK PUSHES " + story.substring("start ".length()))
                : play("HAS_FALLBACK PUSHES SUPPLIED SIBLING_PULLS > 10000 > " + story);
    }

    private static SupplyDecision play(String story) {
        SupplyDecision decision = SupplyDecision.beginningAt(0);
        Set<Fact> facts = EnumSet.noneOf(Fact.class);
        int rank = 0;
        long now = 0;
        for (String step : story.replace("alone", ALONE).split(">", -1)) {
            for (String word : step.strip().split(" +", -1)) {
                if (word.equals("gossip")) {
                    decision = decision.withGossipedBlock();
                } else if (word.startsWith("#")) {
                    rank = Integer.parseInt(word.substring(1));
                } else if (word.startsWith("-")) {
                    facts.remove(Fact.valueOf(word.substring(1)));
                } else if (Character.isDigit(word.charAt(0))) {
                    now += Duration.ofMillis(Long.parseLong(word)).toNanos();
                } else {
                    facts.add(Fact.valueOf(word));
                }
            }
            decision = decision.next(new SupplyFacts(Set.copyOf(facts), rank, now));
        }
        return decision;
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a supplied follower does not pull           | 0                                                     | FOLLOWING
            a leader pulls beside another supplier      | LEADS                                                 | LEADING
            a halted leader does not pull               | LEADS HALTED                                          | HALTED
            the first follower stands in at once        | alone                                                 | STANDING_IN
            the next three wait for one wave            | alone #3 > 749                                        | AWAITING_TURN
            and stand in after it                       | alone #3 > 750                                        | STANDING_IN
            all others wait for two waves               | alone #4 > 1499                                       | AWAITING_TURN
            and stand in after them                     | alone #4 > 1500                                       | STANDING_IN
            a peer that pulls anyway does not wait      | alone #4 PULLS                                        | STANDING_IN
            nor does one whose block is late            | alone #4 BLOCK_IS_LATE                                | STANDING_IN
            a peer that trails leaves it to the others  | alone TRAILS > 9000                                   | TRAILING
            a starting peer first learns the roles      | start ELECTS > 2499                                   | AWAITING_TURN
            a candidate then expects blocks             | start ELECTS > 2500                                   | STANDING_IN
            the waves also follow a start               | start ELECTS #4 > 3999                                | AWAITING_TURN
            a lone static follower expects none         | start 9000                                            | EXPECTING_NO_BLOCKS
            unless its gateway has submitted            | start 9000 HAS_SUBMITTED                              | STANDING_IN
            or it has seen a Go peer                    | start SIBLING_SILENT > -SIBLING_SILENT 9000           | STANDING_IN
            or a leader that has failed                 | start 9000 SIBLING_UNABLE                             | STANDING_IN
            a late block is sought beside a supplier    | BLOCK_IS_LATE                                         | SEEKING_LATE_BLOCK
            a stand-in makes way for a supplier         | alone > PULLS SUPPLIED                                | FOLLOWING
            a doubting one outwaits a new supplier      | alone > PULLS STREAM_IN_DOUBT SUPPLIED > 4999         | OUTWAITING_SUPPLIER
            but not for long                            | alone > PULLS STREAM_IN_DOUBT SUPPLIED > 5000         | FOLLOWING
            and only if it has stood in                 | alone #4 > STREAM_IN_DOUBT SUPPLIED                   | FOLLOWING
            an unserved follower pulls for itself       | UNSERVED                                              | UNSERVED
            without the fallback, a follower never does | -HAS_FALLBACK alone SIBLING_UNABLE                    | WITHOUT_FALLBACK
            and a candidate trusts a silent leader      | -HAS_FALLBACK ELECTS alone SIBLING_SILENT             | WITHOUT_FALLBACK
            but not one that is unable                  | -HAS_FALLBACK ELECTS alone SIBLING_UNABLE             | STANDING_IN
            or one that doubts its stream               | -HAS_FALLBACK ELECTS -SUPPLIED                        | STANDING_IN
            or the successor of a stand-in              | -HAS_FALLBACK ELECTS SUPPLIED_BY_STAND_IN > alone     | STANDING_IN
            or its own successor after a failure        | -HAS_FALLBACK ELECTS alone LEADS HALTED > -LEADS -HALTED | STANDING_IN
            a gossiped block restores that trust        | -HAS_FALLBACK ELECTS alone SIBLING_UNABLE > -SIBLING_UNABLE gossip | WITHOUT_FALLBACK
            but not while a stand-in supplies it        | -HAS_FALLBACK ELECTS SUPPLIED_BY_STAND_IN > gossip alone | STANDING_IN
            and a follower goes on expecting blocks     | start SIBLING_UNABLE > -SIBLING_UNABLE gossip 9000    | STANDING_IN
            its own success as a leader restores it too | -HAS_FALLBACK ELECTS alone SIBLING_UNABLE > -SIBLING_UNABLE LEADS PULLS STREAM_WORKS > -LEADS | WITHOUT_FALLBACK
            """)
    void duty(String rule, String story, Duty expected) {
        assertThat(after(story).duty()).as(rule).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a working leader announces its stream     | LEADS PULLS STREAM_WORKS                                | LEADING UNSTATED
            so does a working stand-in                | alone PULLS STREAM_WORKS                                | STANDING_IN UNSTATED
            a supplier announces its doubt            | LEADS PULLS STREAM_WORKS STREAM_IN_DOUBT                | LEADING REACHED
            a new leader has not failed yet           | LEADS                                                   | FOLLOWING UNSTATED
            a short reconnection changes nothing      | LEADS PULLS STREAM_WORKS > -STREAM_WORKS RECONNECTING   | LEADING UNSTATED
            a longer one does                         | LEADS PULLS STREAM_WORKS > -STREAM_WORKS                | UNABLE UNSTATED
            a peer without any orderer says so        | alone PULLS CUT_OFF                                     | FOLLOWING FAILING
            a leader that shuts down is unable        | LEADS PULLS STREAM_WORKS SHUTTING_DOWN                  | UNABLE REACHED
            so is one that cannot commit              | LEADS PULLS STREAM_WORKS CANNOT_COMMIT                  | UNABLE REACHED
            or trails                                 | LEADS PULLS STREAM_WORKS TRAILS                         | UNABLE REACHED
            or has no room for blocks                 | LEADS PULLS STREAM_WORKS STREAM_PAUSED                  | UNABLE REACHED
            nobody relies on a peer that catches up   | UNSERVED PULLS STREAM_WORKS                             | FOLLOWING REACHED
            a stream that is ending is not announced  | PULLS STREAM_WORKS                                      | FOLLOWING UNSTATED
            """)
    void announcement(String rule, String story, String expected) {
        SupplyDecision decision = after(story);
        assertThat(decision.role() + " " + decision.contact()).as(rule).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a peer without an orderer is cut off      | alone PULLS CUT_OFF                                     | CUT_OFF
            unless a sibling has a stream             | LEADS PULLS CUT_OFF                                     | BYPASSED
            or another zone has one                   | alone PULLS CUT_OFF OTHER_ZONE_PULLS                    | BYPASSED
            or it follows beside a Go peer            | alone PULLS CUT_OFF SIBLING_SILENT                      | UNCERTAIN
            which does not help a leader              | alone PULLS CUT_OFF SIBLING_SILENT LEADS                | CUT_OFF
            or the follower of a failed leader        | alone PULLS CUT_OFF SIBLING_SILENT SIBLING_UNABLE       | CUT_OFF
            a lost orderer degrades                   | LEADS PULLS ORDERER_LOST                                | DEGRADED
            a follower waits for a static leader      | start 4999                                              | SOUND
            and then has no source                    | start 5000                                              | LEADERLESS
            a candidate waits for the election        | -HAS_FALLBACK ELECTS alone > 29999                      | SOUND
            and then has no source either             | -HAS_FALLBACK ELECTS alone > 30000                      | LEADERLESS
            a Go peer may be the source               | -HAS_FALLBACK alone SIBLING_SILENT > 30000              | SOUND
            so may a leader that doubts its stream    | -HAS_FALLBACK -SUPPLIED > 30000                         | SOUND
            or another zone                           | -HAS_FALLBACK alone OTHER_ZONE_PULLS > 30000            | SOUND
            a stand-in is its own source              | alone > 30000                                           | SOUND
            """)
    void state(String rule, String story, SupplyState expected) {
        assertThat(after(story).state()).as(rule).isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a leader shares its blocks                | LEADS                                                   | shares   | true
            so does a stand-in                        | alone                                                   | shares   | true
            unless it pulls old blocks                | alone UNSERVED                                          | shares   | false
            or pushes are off                         | LEADS -PUSHES                                           | shares   | false
            a follower shares none                    | 0                                                       | shares   | false
            the first eight peers dial urgently       | alone #7                                                | urgent   | true
            the others spare the orderers             | alone #8                                                | urgent   | false
            unless they supply blocks                 | alone #8 PULLS STREAM_WORKS                             | urgent   | true
            a supplied peer is in no hurry            | LEADS                                                   | urgent   | false
            a sound peer may lead                     | alone SIBLING_SILENT                                    | eligible | true
            but not without its key                   | CANNOT_SIGN                                             | eligible | false
            or without its ledger                     | CANNOT_COMMIT                                           | eligible | false
            or if it may be missing declarations      | TRAILS HEARS_LATE                                       | eligible | false
            a slow link alone is no obstacle          | HEARS_LATE                                              | eligible | true
            nor is trailing alone                     | TRAILS                                                  | eligible | true
            nor an outage among Grapevine peers       | alone STREAM_LOST                                       | eligible | true
            an outage makes way for Go peers          | alone STREAM_LOST SIBLING_SILENT                        | eligible | false
            and so does a hindrance                   | alone STREAM_PAUSED SIBLING_SILENT                      | eligible | false
            a stand-in may replace a Go leader        | alone PULLS STREAM_WORKS INCLUDES_GO_PEERS              | replaces | true
            only if it pushes to Go peers             | alone PULLS STREAM_WORKS                                | replaces | false
            and pushes at all                         | alone PULLS STREAM_WORKS INCLUDES_GO_PEERS -PUSHES      | replaces | false
            and has a stream                          | alone PULLS INCLUDES_GO_PEERS                           | replaces | false
            which it does not doubt                   | alone PULLS STREAM_WORKS INCLUDES_GO_PEERS STREAM_IN_DOUBT | replaces | false
            an unsupplied peer reports its doubt      | alone                                                   | doubts   | true
            a supplied one does not                   | 0                                                       | doubts   | false
            unless its block is late                  | BLOCK_IS_LATE                                           | doubts   | true
            a halt has its own finding                | alone HALTED                                            | doubts   | false
            and so has a lost stream                  | alone CUT_OFF                                           | doubts   | false
            a waiting follower looks again soon       | alone #4                                                | changing | true
            so does a peer that reconnects            | LEADS PULLS RECONNECTING                                | changing | true
            a working leader need not                 | LEADS PULLS STREAM_WORKS                                | changing | false
            """)
    void conduct(String rule, String story, String question, boolean expected) {
        SupplyDecision decision = after(story);
        boolean answer = switch (question) {
            case "shares" -> decision.shares();
            case "urgent" -> decision.isUrgent();
            case "eligible" -> decision.isEligible();
            case "replaces" -> decision.couldReplaceGoLeader();
            case "doubts" -> decision.reportsDoubt();
            case "changing" -> decision.isChanging();
            default -> throw new IllegalArgumentException(question);
        };
        assertThat(answer).as(rule).isEqualTo(expected);
    }
}
