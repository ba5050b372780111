package dev.grapevine.discovery.liveness;

import dev.grapevine.base.time.Pending;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Timestamp;
import dev.grapevine.proto.extension.Accusation;
import dev.grapevine.proto.extension.Extension;
import dev.grapevine.proto.extension.Farewell;

/** Makes our own statements. */
record Statements(PkiId self, LivenessPorts ports) {

    Pending<Rumour> accusation(PkiId accused, Timestamp lastHeard, boolean dead) {
        Accusation.Builder accusation = Accusation.newBuilder()
                .setAccused(accused.bytes())
                .setIncarnation(lastHeard.incarnation())
                .setSequence(lastHeard.sequence())
                .setAccuser(self.bytes())
                .setDead(dead);
        Extension extension = Extension.newBuilder().setAccusation(accusation).build();
        return ports.sign(extension).map(signed -> new Rumour(accused, self, signed));
    }

    Pending<Rumour> farewell(Timestamp last) {
        Farewell.Builder farewell = Farewell.newBuilder()
                .setPeer(self.bytes())
                .setIncarnation(last.incarnation())
                .setSequence(last.sequence());
        return ports.sign(Extension.newBuilder().setFarewell(farewell).build())
                .map(signed -> new Rumour(self, self, signed));
    }
}
