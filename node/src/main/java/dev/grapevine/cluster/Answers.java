package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.PkiId;
import dev.grapevine.proto.Verdict;
import dev.grapevine.proto.api.PublicApi;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The responses to a request that was sent to several members.
 *
 * @param given the response of each member that has responded
 * @param missing the reason why each other member has not responded
 */
@PublicApi
public record Answers(Map<ClusterMember, ByteString> given, Map<ClusterMember, String> missing) {
    static Answers of(List<ClusterMember> asked, Map<PkiId, Verdict<ByteString>> said) {
        Map<ClusterMember, ByteString> given = new LinkedHashMap<>();
        Map<ClusterMember, String> missing = new LinkedHashMap<>();
        for (ClusterMember member : asked) {
            Verdict<ByteString> answer = Objects.requireNonNull(said.get(member.id()));
            if (answer.isAccepted()) {
                given.put(member, answer.value());
            } else {
                missing.put(member, answer.rejection().detail());
            }
        }
        return new Answers(given, missing);
    }
}
