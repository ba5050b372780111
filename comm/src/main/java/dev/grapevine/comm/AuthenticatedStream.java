package dev.grapevine.comm;

import java.util.List;

/**
 * The result of a handshake: a stream and the peer at its other end.
 *
 * @param probe whether the other side only wanted to know who we are
 * @param dialBack addresses at which it wants to be dialled, if it is a probe
 */
record AuthenticatedStream(FrameStream stream, ConnectionInfo connection, boolean probe, List<String> dialBack) {}
