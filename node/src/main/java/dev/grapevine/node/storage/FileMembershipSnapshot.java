package dev.grapevine.node.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.grapevine.base.files.DurableFile;
import dev.grapevine.discovery.store.MembershipSnapshotStore;
import dev.grapevine.proto.storage.SavedMembership;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table of peers in a file. It is a convenience: what cannot be read or written costs a warning, never a start. */
public final class FileMembershipSnapshot implements MembershipSnapshotStore {
    private static final Logger log = LoggerFactory.getLogger(FileMembershipSnapshot.class);

    private final DurableFile file;

    public FileMembershipSnapshot(Path path) {
        this.file = new DurableFile(path);
    }

    @Override
    public List<SavedMember> load() {
        try {
            return SavedMembership.parseFrom(file.read().orElse(new byte[0])).getMembersList().stream()
                    .map(member -> new SavedMember(member.getAlive(), member.getInternalEndpoint()))
                    .toList();
        } catch (InvalidProtocolBufferException e) {
            log.warn("The file of known peers is damaged; starting without it: {}", file, e);
            return List.of();
        } catch (IOException e) {
            log.warn("Cannot read the file of known peers; starting without it: {}", file, e);
            return List.of();
        }
    }

    @Override
    public List<LostAddress> loadLost() {
        try {
            return SavedMembership.parseFrom(file.read().orElse(new byte[0])).getLostList().stream()
                    .map(lost -> new LostAddress(lost.getAddress(), Instant.ofEpochMilli(lost.getSince())))
                    .toList();
        } catch (IOException reportedByLoad) {
            return List.of();
        }
    }

    @Override
    public boolean loadNewcomer() {
        try {
            return SavedMembership.parseFrom(file.read().orElse(new byte[0])).getNewcomer();
        } catch (IOException reportedByLoad) {
            return false;
        }
    }

    @Override
    public void save(List<SavedMember> members) {
        save(members, List.of(), false);
    }

    @Override
    public void save(List<SavedMember> members, List<LostAddress> lost, boolean isNewcomer) {
        SavedMembership.Builder saved = SavedMembership.newBuilder().setNewcomer(isNewcomer);
        lost.forEach(each -> saved.addLostBuilder()
                .setAddress(each.address())
                .setSince(each.since().toEpochMilli()));
        for (SavedMember member : members) {
            saved.addMembers(SavedMembership.Member.newBuilder()
                    .setAlive(member.alive())
                    .setInternalEndpoint(member.internalEndpoint()));
        }
        try {
            file.replace(saved.build().toByteArray());
        } catch (IOException e) {
            log.warn("Cannot save the known peers: {}", file, e);
        }
    }
}
