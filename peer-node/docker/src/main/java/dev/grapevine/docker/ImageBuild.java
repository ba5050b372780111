package dev.grapevine.docker;

import com.google.protobuf.ByteString;
import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Directories;
import dev.grapevine.chaincode.launch.ProgramOutput;
import dev.grapevine.chaincode.server.LauncherContext;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Builds the image of a package in two steps: a container compiles the sources, and its output is added to the runtime image. */
record ImageBuild(DockerSettings settings, Engine engine, LauncherContext context, Platform platform) {
    /** The compiler's output in the build context. */
    static final String RESULT = "binpackage.tar";

    private static final Logger log = LoggerFactory.getLogger(ImageBuild.class);

    void run(ChaincodePackage source, String image) throws IOException {
        log.info("Building chaincode: package={} image={}", source.id(), image);
        platform.versionNote(settings.images()).ifPresent(note -> log.info("Default base images: {}", note));
        Path work = context.newScratchDirectory("docker");
        try {
            Path result = work.resolve(RESULT);
            compile(source, result);
            String networkMode = String.valueOf(settings.hostConfig().getOrDefault("NetworkMode", "host"));
            engine.buildImage(image, networkMode, settings.images().pull(), out -> {
                try (TarFiles files = new TarFiles(new GZIPOutputStream(out))) {
                    files.add("Dockerfile", ByteString.copyFromUtf8(platform.dockerfile(settings.images())));
                    files.add(RESULT, result);
                }
            });
        } finally {
            Directories.discard(work);
        }
    }

    private void compile(ChaincodePackage source, Path result) throws IOException {
        String builder = platform.builderImage(settings.images());
        List<String> command = platform.buildCommand(source, settings.images());
        pullIfMissing(builder);
        String container = engine.create(
                "",
                Map.of(
                        "Image",
                        builder,
                        "Cmd",
                        command,
                        "Env",
                        platform.buildEnvironment(context.environment()),
                        "AttachStdout",
                        true,
                        "AttachStderr",
                        true));
        try {
            engine.upload(container, "/chaincode/input", source.sources());
            ProgramOutput output = new ProgramOutput(line -> log.debug("{}", Printable.of(line)));
            try (output;
                    Exchange attached = engine.attach(container)) {
                engine.start(container);
                Engine.copyOutput(attached, output);
            }
            int status = engine.awaitExit(container);
            if (status != 0) {
                throw new IOException("docker build failed: Error returned from build: " + status + output.forError());
            }
            engine.download(container, "/chaincode/output/.", result);
        } finally {
            remove(container);
        }
    }

    private void pullIfMissing(String image) throws IOException {
        try {
            if (!engine.hasImage(image)) {
                log.info("Pulling an image: {}", image);
                engine.pull(image);
            }
        } catch (IOException e) {
            String note = platform.versionNote(settings.images())
                    .map(text -> "; " + text)
                    .orElse("");
            throw new IOException(
                    "docker build failed: Failed to pull " + image + ": " + Printable.reason(e) + note, e);
        }
    }

    /** Also removes the container of a build that has been interrupted. */
    private void remove(String container) {
        boolean interrupted = Thread.interrupted();
        try {
            engine.remove(container);
        } catch (IOException e) {
            log.warn("Cannot remove a build container: container={} reason={}", container, Printable.reason(e));
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
