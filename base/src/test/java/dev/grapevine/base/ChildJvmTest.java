package dev.grapevine.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.ByteString;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("system")
class ChildJvmTest {
    static final class Echo {
        private Echo() {}

        public static void main(String[] arguments) {
            System.out.print(ByteString.copyFromUtf8(arguments[0]).toStringUtf8());
            System.exit(7);
        }
    }

    @Test
    void aClassThatIsLaunchedOftenLoadsItsLibrariesFromAnArchive() throws Exception {
        assumeTrue(System.getProperty("java.vm.info").contains("sharing"), "this JVM does not use CDS");
        for (int launch = 0; launch < CdsArchive.LISTING_LAUNCHES; launch++) {
            ChildJvm.Result result = ChildJvm.of(Echo.class).run("two words");
            assertThat(result.output()).endsWith("two words");
            assertThat(result.exitCode()).isEqualTo(7);
        }
        CdsArchive.of(Echo.class, System.getProperty("java.class.path"))
                .sharing()
                .join();

        assertThat(ChildJvm.of(Echo.class)
                        .options("-Xlog:class+load")
                        .run("again")
                        .output())
                .contains(ByteString.class.getName() + " source: shared objects file");
    }
}
