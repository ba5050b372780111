package dev.grapevine.cli.kubernetes;

import picocli.CommandLine.Command;

/** Groups the commands for the Helm chart. */
@Command(
        name = "kubernetes",
        description = "Prepare and run peers in Kubernetes.",
        subcommands = {SecretsCommand.class, RunCommand.class, MirrorCommand.class, CheckCommand.class},
        mixinStandardHelpOptions = true)
public final class KubernetesCommand {}
