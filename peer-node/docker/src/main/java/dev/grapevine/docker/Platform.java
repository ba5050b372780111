package dev.grapevine.docker;

import dev.grapevine.chaincode.install.ChaincodePackage;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of packages that Fabric's base images can build and run, and what those images expect. */
enum Platform {
    GOLANG("/usr/local/bin"),
    NODE("/usr/local/src"),
    JAVA("/root/chaincode-java/chaincode");

    /** The release of Fabric that stands in the names of base images and in the labels of built images. */
    private static final String FABRIC = "3.1.5";

    /** The images for Java and Node have no releases for Fabric 3. */
    private static final String SHIMS = "2.5";

    /** Builds the module at the root of the sources, or else the module at the package's path, or else a package in GOPATH. */
    private static final String GO_BUILD = """
            set -e
            target=$1
            src=/chaincode/input/src
            build() { go build -v %s-o /chaincode/output/chaincode "$@"; }
            if [ -f "$src/go.mod" ]; then
                cd "$src"
            elif [ -f "$src/$target/go.mod" ]; then
                cd "$src/$target"
                target=.
            else
                export GO111MODULE=off GOPATH="/chaincode/input:$GOPATH"
                build -- "$target"
                exit
            fi
            export GO111MODULE=on
            if [ -d vendor ]; then mod=vendor; else mod=readonly; fi
            build -mod=$mod -- "$target"
            """;

    private static final String STATIC = "-ldflags \"-linkmode external -extldflags '-static'\" ";

    private static final String NODE_BUILD = """
            set -e
            if [ -x /chaincode/build.sh ]; then exec /chaincode/build.sh; fi
            cp -R /chaincode/input/src/. /chaincode/output
            cd /chaincode/output
            npm install --production
            """;

    private static final String NODE_START = """
            set -e
            if [ -x /chaincode/start.sh ]; then exec /chaincode/start.sh --peer.address "$1"; fi
            cd /usr/local/src
            npm start -- --peer.address "$1"
            """;

    /** Where the runtime image expects the result of the build. */
    private final String home;

    Platform(String home) {
        this.home = home;
    }

    static Platform of(ChaincodePackage source) throws IOException {
        String type = source.type().toUpperCase(Locale.ROOT);
        return Stream.of(values())
                .filter(platform -> platform.name().equals(type))
                .findFirst()
                .orElseThrow(() -> new IOException("Unknown chaincodeType: " + type
                        + "; Docker builds golang, java and node, and no external builder accepts this package"));
    }

    String builderImage(DockerSettings.Images images) {
        return this == GOLANG ? expand(images.goBuilder()) : runtimeImage(images);
    }

    private String runtimeImage(DockerSettings.Images images) {
        return expand(
                switch (this) {
                    case GOLANG -> images.goRuntime();
                    case NODE -> images.nodeRuntime();
                    case JAVA -> images.javaRuntime();
                });
    }

    /** The advice for an operator whose Go peer was of v2.5, where the same settings named other images; empty if they name no version by a placeholder. */
    Optional<String> versionNote(DockerSettings.Images images) {
        return this == GOLANG && (images.goBuilder() + images.goRuntime()).contains("_VERSION)")
                ? Optional.of(
                        "Go chaincode is built with " + builderImage(images) + " and runs on " + runtimeImage(images)
                                + ", as on a peer of v" + FABRIC
                                + "; to keep the images of v2.5, name them in chaincode.builder and"
                                + " chaincode.golang.runtime")
                : Optional.empty();
    }

    private String expand(String image) {
        return image.replace("$(DOCKER_NS)", "hyperledger")
                .replace("$(PROJECT_VERSION)", FABRIC)
                .replace("$(TWO_DIGIT_VERSION)", this == GOLANG ? FABRIC.substring(0, FABRIC.lastIndexOf('.')) : SHIMS)
                .replace("$(ARCH)", System.getProperty("os.arch").equals("aarch64") ? "arm64" : "amd64");
    }

    List<String> buildCommand(ChaincodePackage source, DockerSettings.Images images) throws IOException {
        return switch (this) {
            case GOLANG ->
                shell(
                        GO_BUILD.formatted(images.dynamicLink() ? "" : STATIC),
                        source.path().isEmpty() ? "." : source.path());
            case NODE -> shell(NODE_BUILD);
            case JAVA -> shell("./build.sh");
        };
    }

    /** Go's own default applies to a variable that the peer does not have. */
    List<String> buildEnvironment(Map<String, String> ofPeer) {
        return Stream.of("GOPROXY", "GOSUMDB")
                .filter(name -> this == GOLANG && ofPeer.containsKey(name))
                .map(name -> name + "=" + ofPeer.get(name))
                .toList();
    }

    String dockerfile(DockerSettings.Images images) {
        return String.join(
                "\n",
                "FROM " + runtimeImage(images),
                "ADD " + ImageBuild.RESULT + " " + home,
                "LABEL org.hyperledger.fabric.chaincode.type=\"" + name() + "\" \\",
                "      org.hyperledger.fabric.version=\"v" + FABRIC + "\"",
                "ENV CORE_CHAINCODE_BUILDLEVEL=v" + FABRIC);
    }

    List<String> startCommand(String peerAddress) {
        return switch (this) {
            case GOLANG -> List.of("chaincode", "-peer.address=" + peerAddress);
            case NODE -> shell(NODE_START, peerAddress);
            case JAVA -> List.of("/root/chaincode-java/start", "--peerAddress", peerAddress);
        };
    }

    private static List<String> shell(String script) {
        return List.of("/bin/sh", "-c", script);
    }

    /** The script gets the argument as {@code $1}, so the shell never reads it as a command. */
    private static List<String> shell(String script, String argument) {
        return List.of("/bin/sh", "-c", script, "sh", argument);
    }
}
