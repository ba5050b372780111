package dev.grapevine.crypto.config;

import dev.grapevine.crypto.policy.Policy;

/**
 * The policy that must authorise a change of one element of a configuration.
 *
 * @param element the absolute path of the group, value or policy
 * @param path the absolute path of its mod_policy
 */
public record ModPolicy(String element, String path, Policy policy) {}
