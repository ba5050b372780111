package dev.grapevine.cluster;

import dev.grapevine.comm.grpc.GrpcTransport;
import dev.grapevine.crypto.NetworkTrust;
import dev.grapevine.node.Member;
import dev.grapevine.node.MemberFilter;
import dev.grapevine.node.NodeParts;
import dev.grapevine.node.NodeRuntime;
import dev.grapevine.node.config.MemberSettings;
import dev.grapevine.node.server.GossipServer;
import dev.grapevine.proto.health.HealthFinding;
import dev.grapevine.proto.health.Problem;
import io.grpc.ServerServiceDefinition;
import java.util.List;

/** A cluster's member with its roster, seeds and services. */
record ClusterParts(Member member, Roster roster, Seeds seeds, List<ServerServiceDefinition> services)
        implements NodeParts {
    /** On the loop. */
    static ClusterParts build(
            ClusterBuilder options,
            MemberSettings settings,
            NetworkTrust trust,
            NodeRuntime<ClusterParts> runtime,
            GrpcTransport transport) {
        Member member = new Member(runtime.ports(transport), settings);
        Roster roster = new Roster(member);
        if (options.admitted != null) {
            member.discovery().admit(new MemberFilter<>(runtime.loop(), roster::describe, options.admitted)::select);
        }
        member.discovery().updateMetadata(ClusterMember.metadata(options.properties));
        return new ClusterParts(
                member,
                roster,
                new Seeds(options.seeds, options.address(), runtime, member),
                List.of(GossipServer.forClients(
                        MemberAdmin.of(trust, runtime, roster, transport.tlsCertificateHash()))));
    }

    @Override
    public List<HealthFinding> findings() {
        return member.startFindings();
    }

    @Override
    public String listenSetting() {
        return "the address of Cluster.of or listeningAt";
    }

    /** A cluster's member has no {@code core.yaml}, so a remedy names the builder's method. */
    @Override
    public List<HealthFinding> weigh(List<HealthFinding> findings) {
        return findings.stream()
                .map(finding -> finding.name().equals(Problem.BOOTSTRAP_UNREACHABLE.label())
                        ? finding.withRemedy(
                                "Start them, open their ports, or correct the addresses in ClusterBuilder.seeds.")
                        : finding)
                .toList();
    }

    @Override
    public void begin() {
        seeds.start();
    }
}
