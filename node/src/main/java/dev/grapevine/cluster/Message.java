package dev.grapevine.cluster;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.api.PublicApi;

/** A message or a request from another member. */
@PublicApi
public record Message(ByteString value, ClusterMember from) {}
