package dev.grapevine.proto.metrics;

import dev.grapevine.proto.Meters.Counter;
import dev.grapevine.proto.Meters.Gauge;
import dev.grapevine.proto.Meters.Histogram;

/** The metrics of proposals, chaincode launches and shim requests. */
public final class ChaincodeMetrics {
    static final MetricSection SECTION = new MetricSection("Endorsement and chaincode");

    public static final Metric<Counter> ENDORSER_PROPOSALS_RECEIVED =
            SECTION.counter("endorser.proposals_received").alsoInFabric().describedAs("Proposals received.");

    public static final Metric<Counter> ENDORSER_SUCCESSFUL_PROPOSALS = SECTION.counter("endorser.successful_proposals")
            .alsoInFabric()
            .describedAs("Proposals that were endorsed, or answered outside a channel. An evaluation without an"
                    + " error counts too. As in Fabric, a proposal outside a channel succeeds with any status.");

    public static final Metric<Counter> ENDORSER_PROPOSAL_VALIDATION_FAILURES = SECTION.counter(
                    "endorser.proposal_validation_failures")
            .alsoInFabric()
            .describedAs("Proposals that were malformed or not signed by a member. Those that `TimeWindowCheck`"
                    + " refuses are not counted at all.");

    public static final Metric<Histogram> ENDORSER_PROPOSAL_DURATION = SECTION.histogram("endorser.proposal_duration")
            .labels("channel", "chaincode", "success")
            .alsoInFabric()
            .describedAs("Seconds to process a proposal that passed its checks. This includes the push of private"
                    + " data and the signature. Beyond 500 names, `chaincode` is `(other)`.");

    public static final Metric<Counter> ENDORSER_PROPOSAL_ACL_FAILURES = SECTION.counter(
                    "endorser.proposal_acl_failures")
            .labels("channel", "chaincode")
            .alsoInFabric()
            .describedAs("Proposals that failed the ACL check.");

    public static final Metric<Counter> ENDORSER_DUPLICATE_TRANSACTION_FAILURES = SECTION.counter(
                    "endorser.duplicate_transaction_failures")
            .labels("channel", "chaincode")
            .alsoInFabric()
            .describedAs("Proposals with the ID of a committed transaction.");

    public static final Metric<Counter> ENDORSER_CHAINCODE_INSTANTIATION_FAILURES = SECTION.counter(
                    "endorser.chaincode_instantiation_failures")
            .labels("channel", "chaincode")
            .alsoInFabric()
            .describedAs("Proposals for an undefined, unapproved or uninstalled chaincode. A Go peer does not count"
                    + " those; it counts only a failed `Init` when `lscc` deploys or upgrades a chaincode.");

    public static final Metric<Counter> ENDORSER_PROPOSAL_SIMULATION_FAILURES = SECTION.counter(
                    "endorser.proposal_simulation_failures")
            .labels("channel", "chaincode")
            .alsoInFabric()
            .describedAs("Proposals without a chaincode response, or whose private data reached too few peers.");

    public static final Metric<Counter> ENDORSER_ENDORSEMENT_FAILURES = SECTION.counter("endorser.endorsement_failures")
            .labels("channel", "chaincode", "chaincodeerror")
            .alsoInFabric()
            .describedAs("Proposals that were simulated but not endorsed. The label `chaincodeerror` is `true` for a"
                    + " response with status 400 to 499, and `false` for an unknown endorsement plugin, a failed"
                    + " signature or a client that has given up.");

    public static final Metric<Gauge> CHAINCODE_CONNECTED = SECTION.gauge("chaincode.connected")
            .labels("chaincode")
            .describedAs("1 while the stream to a chaincode package is open, else 0.");

    public static final Metric<Histogram> CHAINCODE_LAUNCH_DURATION = SECTION.histogram("chaincode.launch_duration")
            .labels("chaincode", "success")
            .alsoInFabric()
            .describedAs("Seconds of an attempt to launch a chaincode or connect to it. This includes a build that"
                    + " it waits for.");

    public static final Metric<Histogram> DOCKERCONTROLLER_CHAINCODE_CONTAINER_BUILD_DURATION = SECTION.histogram(
                    "dockercontroller.chaincode_container_build_duration")
            .labels("chaincode", "success")
            .alsoInFabric()
            .describedAs("Seconds to build the image of a chaincode.");

    public static final Metric<Counter> CHAINCODE_LAUNCH_FAILURES = SECTION.counter("chaincode.launch_failures")
            .labels("chaincode")
            .alsoInFabric()
            .describedAs("Attempts to launch a chaincode that failed before the timeout.");

    public static final Metric<Counter> CHAINCODE_LAUNCH_TIMEOUTS = SECTION.counter("chaincode.launch_timeouts")
            .labels("chaincode")
            .alsoInFabric()
            .describedAs("Attempts to launch a chaincode that exceeded `chaincode.startuptimeout`.");

    public static final Metric<Counter> CHAINCODE_EXECUTE_TIMEOUTS = SECTION.counter("chaincode.execute_timeouts")
            .labels("chaincode")
            .alsoInFabric()
            .describedAs("Transactions that exceeded `chaincode.executetimeout`.");

    public static final Metric<Counter> CHAINCODE_SHIM_REQUESTS_RECEIVED = SECTION.counter(
                    "chaincode.shim_requests_received")
            .labels("type", "channel", "chaincode")
            .alsoInFabric()
            .describedAs("Shim requests received.");

    public static final Metric<Counter> CHAINCODE_SHIM_REQUESTS_COMPLETED = SECTION.counter(
                    "chaincode.shim_requests_completed")
            .labels("type", "channel", "chaincode", "success")
            .alsoInFabric()
            .describedAs("Shim requests completed.");

    public static final Metric<Histogram> CHAINCODE_SHIM_REQUEST_DURATION = SECTION.histogram(
                    "chaincode.shim_request_duration")
            .labels("type", "channel", "chaincode", "success")
            .alsoInFabric()
            .describedAs("Seconds to complete a shim request.");

    private ChaincodeMetrics() {}
}
