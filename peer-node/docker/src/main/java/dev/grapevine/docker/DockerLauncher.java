package dev.grapevine.docker;

import static dev.grapevine.proto.metrics.ChaincodeMetrics.DOCKERCONTROLLER_CHAINCODE_CONTAINER_BUILD_DURATION;

import dev.grapevine.base.Printable;
import dev.grapevine.chaincode.definition.PackageId;
import dev.grapevine.chaincode.install.ChaincodePackage;
import dev.grapevine.chaincode.launch.Build;
import dev.grapevine.chaincode.launch.Instance;
import dev.grapevine.chaincode.launch.Launcher;
import dev.grapevine.chaincode.server.LauncherContext;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Runs packages in containers. As on a Go peer it is asked last and accepts every package, and an image of the right name is a finished build. */
record DockerLauncher(DockerSettings settings, Engine engine, LauncherContext context) implements Launcher {
    @Override
    public CompletableFuture<Optional<Build>> build(ChaincodePackage source) {
        return context.builds().submit(() -> {
            try {
                return Optional.of(image(source));
            } catch (IOException e) {
                throw new IOException("docker build failed: " + Printable.reason(e), e);
            }
        });
    }

    private Build image(ChaincodePackage source) throws IOException, InterruptedException {
        PackageId id = source.id();
        Platform platform = Platform.of(source);
        Names names = Names.of(settings.networkId(), settings.peerId(), id);
        if (!exists(names.image())) {
            context.builds().compile(() -> buildImage(source, platform, names.image()));
        }
        return new Image(new ChaincodeContainer(id, names, settings, engine, context), platform);
    }

    private record Image(ChaincodeContainer container, Platform platform) implements Build {
        @Override
        public Instance start() throws IOException {
            return container.start(platform);
        }

        /** The next launch replaces the crashed container, whose log and state an operator needs. */
        @Override
        public boolean restartsAfterCrash() {
            return false;
        }
    }

    private boolean exists(String image) throws IOException {
        try {
            return engine.hasImage(image);
        } catch (IOException e) {
            throw new IOException("docker image inspection failed: " + Printable.reason(e), e);
        }
    }

    private String buildImage(ChaincodePackage source, Platform platform, String image) throws IOException {
        long begun = System.nanoTime();
        boolean success = false;
        try {
            new ImageBuild(settings, engine, context, platform).run(source, image);
            success = true;
            return image;
        } catch (IOException e) {
            throw new IOException("docker image build failed: " + Printable.reason(e), e);
        } finally {
            DOCKERCONTROLLER_CHAINCODE_CONTAINER_BUILD_DURATION
                    .in(context.meters(), source.id().text(), Boolean.toString(success))
                    .observe((System.nanoTime() - begun) / 1e9);
        }
    }
}
