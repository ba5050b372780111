package dev.grapevine.cli.kubernetes;

import picocli.CommandLine.Command;

/** Groups the commands for the Helm chart. */
@Command(
        name = "kubernetes",
        description = "Prepare peers for Kubernetes.",
        subcommands = SecretsCommand.class,
        mixinStandardHelpOptions = true)
public final class KubernetesCommand {}
