package dev.grapevine.fuzzing;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Sha256;
import dev.grapevine.data.Reading;
import dev.grapevine.data.Scope;
import dev.grapevine.proto.Extensions;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.extension.DataContent;
import dev.grapevine.proto.extension.DataDigest;
import dev.grapevine.proto.extension.DataEntries;
import dev.grapevine.proto.extension.DataEntry;
import dev.grapevine.proto.extension.DataLease;
import dev.grapevine.proto.extension.DataNames;
import dev.grapevine.proto.extension.DataRequest;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.ProgramAnswer;
import dev.grapevine.proto.extension.ProgramMessage;
import dev.grapevine.proto.extension.Route;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/** Messages of members about shared data, and of their programs. */
final class SharedDataSeeds {
    private static final String EVERYBODY = Scope.EVERYBODY.name();
    private static final ByteString WORD = ByteString.copyFromUtf8("word");

    /** On the clock of a node under test. */
    private static final Instant NOW = Instant.parse("2026-11-21T12:00:00Z");

    private static final int PARTS = 64;

    private SharedDataSeeds() {}

    static List<ByteString> all() {
        ByteString content = content(Reading.MAP);
        long name = new PkiId(Sha256.of(content)).lead();
        DataEntries.Builder entries = DataEntries.newBuilder()
                .setScope(EVERYBODY)
                .addIdentities(GossipSeeds.SENDER.serialized())
                .addEntries(entry(content));
        Arrays.stream(Reading.values()).forEach(reading -> entries.addEntries(entry(content(reading))));
        DataLease lease = DataLease.newBuilder()
                .setScope(EVERYBODY)
                .setName("report")
                .setClaim(1)
                .setToken(1)
                .setDuration(Duration.ofMinutes(1).toMillis())
                .build();
        return List.of(
                of(Extension.newBuilder().setDataEntries(entries)),
                of(Extension.newBuilder()
                        .setDataEntries(
                                entries.clone().setRoute(Route.newBuilder().setLength(-1)))),
                of(Extension.newBuilder()
                        .setDataNames(DataNames.newBuilder()
                                .setScope(EVERYBODY)
                                .addNames(name)
                                .setAsking(true)
                                .setCompared(true))),
                of(Extension.newBuilder()
                        .setDataRequest(
                                DataRequest.newBuilder().setScope(EVERYBODY).addNames(name))),
                of(Extension.newBuilder()
                        .setDataDigest(DataDigest.newBuilder()
                                .setScope(EVERYBODY)
                                .setSalt(1)
                                .addAllHashes(Collections.nCopies(PARTS, 1L)))),
                of(Extension.newBuilder().setDataLease(lease)),
                of(Extension.newBuilder().setDataLease(lease.toBuilder().setGranted(true))),
                of(Extension.newBuilder()
                        .setProgramMessage(ProgramMessage.newBuilder()
                                .setTopic(LoneNode.TOPIC)
                                .setValue(WORD)
                                .setQuestion(1))),
                of(Extension.newBuilder()
                        .setProgramAnswer(
                                ProgramAnswer.newBuilder().setQuestion(1).setValue(WORD))));
    }

    private static ByteString content(Reading reading) {
        return DataContent.newBuilder()
                .setScope(EVERYBODY)
                .setName(reading.collection("test"))
                .setKey("key")
                .setWriter(GossipSeeds.SENDER.pkiId().bytes())
                .setVersion(NOW.toEpochMilli() << Short.SIZE)
                .setEnd(NOW.plus(Duration.ofDays(1)).toEpochMilli())
                .setValue(WORD)
                .build()
                .toByteString();
    }

    private static DataEntry entry(ByteString content) {
        return DataEntry.newBuilder().setContent(content).setSignature(WORD).build();
    }

    private static ByteString of(Extension.Builder extension) {
        return Extensions.message(extension.build()).wire();
    }
}
