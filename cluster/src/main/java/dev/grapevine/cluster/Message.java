package dev.grapevine.cluster;

import com.google.protobuf.ByteString;

/** A message or a question of another member. */
public record Message(ByteString value, ClusterMember from) {}
