/**
 * Decides which connections, calls and messages a node takes, and bounds their memory before gRPC sees them. {@link
 * dev.grapevine.comm.grpc.admission.Admission} guards a server, and the manual's page on limits has the figures.
 *
 * <p>{@code RequestFrames} sees each HTTP/2 frame first, and keeps an {@code InboundCall} for each stream. A call has one {@code CallStage} at a time:
 *
 * <pre>
 *      +----------- a request of up to 32 KiB ----------+
 *      |                                                v
 *   ARRIVING --- a larger one ---&gt; QUEUED --- room --&gt; SERVED ---&gt; ANSWERED ---&gt; CLOSED
 *                                   |  ^
 *                                   v  |
 *                                   LATE
 *
 *   any of these --- evicted, overdue or without room ---&gt; ENDING ---&gt; CLOSED
 *                                                           |  ^          ^
 *                                                a proposal v  | unread   |
 *                                                          REFUSED -------+
 *
 *   any of these --- reset by the client ---&gt; CANCELLED
 * </pre>
 *
 * <p>Each stage has one owner, one account, and one limit of time:
 *
 * <ul>
 *   <li>ARRIVING: {@code RequestBody} passes a small request on to gRPC. {@code LargeRequest} collects a larger one on the heap, or in the {@code
 *       RequestSpool} if the heap is short. The bytes are charged to an {@code EvictingAccount}, because nothing has been authenticated. {@code
 *       InboundConnections} ends the call when all requests of its connection have stopped arriving.
 *   <li>QUEUED and LATE: the {@code RequestQueue} decides when the complete request gets memory, and ends it when its time is up. It may still be
 *       evicted, and a late one goes first.
 *   <li>SERVED: the {@code CallGate} has given the call one of the {@code ServicePlaces} and a {@code CallCharge}. Its time is the service's concern.
 *       A call that the gate refuses skips this stage.
 *   <li>ANSWERED and REFUSED: the call is charged to an {@code EvictingAccount} again, until its client has read the response or is overdue.
 * </ul>
 *
 * <p>One call's trouble must stay its own. So the admission ends calls and not connections, and refuses a proposal with a {@code ProposalRefusal}. It
 * closes only a connection that breaks the protocol or is idle.
 */
@NullMarked
package dev.grapevine.comm.grpc.admission;

import org.jspecify.annotations.NullMarked;
