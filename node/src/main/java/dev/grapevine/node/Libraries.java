package dev.grapevine.node;

import com.google.protobuf.ByteString;
import dev.grapevine.proto.extension.ProgramMessage;
import io.grpc.Channel;
import io.grpc.StatusOr;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.cert.X509CertificateHolder;

/**
 * Libraries that come in the versions which the program around a node has chosen. One that cannot work would fail somewhere later, on a thread for
 * which nobody waits; so each is used once where a program waits.
 */
final class Libraries {
    private static final Pattern CHECKED = Pattern.compile("com\\.google\\.protobuf|io\\.grpc|org\\.bouncycastle");

    private Libraries() {}

    /**
     * Makes a message.
     *
     * @throws IllegalStateException if that cannot be done with the program's protobuf-java
     */
    static void checkProtobuf() {
        use("protobuf-java 4.28.2", ProgramMessage::getDefaultInstance, () -> List.of(ByteString.class));
    }

    /**
     * Begins a connection.
     *
     * @throws IllegalStateException if that cannot be done with the program's gRPC
     */
    static void checkGrpc() {
        // Netty reads this when it is first used. Its allocators would otherwise set up the Flight Recorder.
        System.getProperties().putIfAbsent("io.grpc.netty.shaded.io.netty.jfr.enabled", "false");
        use(
                "gRPC 1.69.0",
                Libraries::connection,
                () -> List.of(Channel.class, ClientCalls.class, NettyChannelBuilder.class));
    }

    private static NettyChannelBuilder connection() {
        StatusOr<String> host = StatusOr.fromValue("localhost"); // a HostResolver answers in such a form
        return NettyChannelBuilder.forTarget(host.getValue());
    }

    /**
     * Reads certificates, or does something else that needs Bouncy Castle.
     *
     * @throws IllegalStateException if that cannot be done with the program's
     */
    static <T> T withBouncyCastle(Supplier<T> task) {
        return use("Bouncy Castle 1.74", task, Libraries::bouncyCastle);
    }

    /** An application that issues no certificates may have excluded bcpkix. */
    private static List<Class<?>> bouncyCastle() {
        try {
            return List.of(ASN1Encodable.class, X509CertificateHolder.class);
        } catch (NoClassDefFoundError absent) {
            return List.of(ASN1Encodable.class);
        }
    }

    /** The parts are loaded only after a failure, because the JVM verifies a signed jar at its first class. */
    private static <T> T use(String least, Supplier<T> task, Supplier<List<Class<?>>> parts) {
        try {
            return task.get();
        } catch (LinkageError e) {
            if (e.getCause() instanceof ClassNotFoundException missing
                    && !CHECKED.matcher(String.valueOf(missing.getMessage())).lookingAt()) {
                throw new IllegalStateException(
                        "this application lacks the class " + missing.getMessage()
                                + "; remove the exclusion of its library",
                        e);
            }
            String found = parts.get().stream().map(Libraries::jar).collect(Collectors.joining(", "));
            throw new IllegalStateException(
                    "this application has " + found + ", but Grapevine needs " + least
                            + " or newer, with all its artifacts in one version; import grapevine-bom in the"
                            + " application's dependencyManagement, or set the version there",
                    e);
        }
    }

    /** The name of the file that a class comes from, which has the version in it. */
    private static String jar(Class<?> type) {
        String place = Objects.toString(type.getResource(type.getSimpleName() + ".class"));
        String file = place.substring(0, Math.max(0, place.lastIndexOf('!')));
        return file.isEmpty() ? place : file.substring(file.lastIndexOf('/') + 1);
    }
}
