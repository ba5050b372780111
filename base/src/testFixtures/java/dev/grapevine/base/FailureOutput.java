package dev.grapevine.base;

import java.io.ByteArrayOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Shows a failed test with the last output of its class, in a build that keeps all output in the reports. JUnit loads it as a service. */
public final class FailureOutput implements TestExecutionListener {
    private static final int SHOWN_BYTES = 16 << 10;
    private static final ByteArrayOutputStream RECENT = new ByteArrayOutputStream();
    private static final AtomicBoolean INSTALLED = new AtomicBoolean();

    private boolean isQuiet;
    private String testClass = "";

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        isQuiet = plan.getConfigurationParameters()
                .getBoolean("grapevine.test.quiet")
                .orElse(false);
        if (isQuiet && !INSTALLED.getAndSet(true)) {
            System.setOut(remembering(System.out));
            System.setErr(remembering(System.err));
        }
    }

    @Override
    public void executionStarted(TestIdentifier test) {
        if (isQuiet && test.getSource().orElse(null) instanceof ClassSource source) {
            testClass = source.getClassName();
            RECENT.reset();
        }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        if (isQuiet && result.getStatus() == TestExecutionResult.Status.FAILED) {
            StringWriter trace = new StringWriter();
            result.getThrowable().ifPresent(cause -> cause.printStackTrace(new PrintWriter(trace)));
            String output = new String(takeRecent(), StandardCharsets.UTF_8);
            // Surefire replaces System.err, and passes the process's own stream on to the console.
            new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8)
                    .println("FAILED " + testClass + " " + test.getLegacyReportingName() + "\n"
                            + trace.toString().replaceAll("(?m)^\\s+at org\\.(junit|apache\\.maven)\\..*\\R", "")
                            + (output.isEmpty()
                                    ? ""
                                    : "Its last output follows, and target/surefire-reports has the rest.\n" + output));
        }
    }

    private static PrintStream remembering(PrintStream report) {
        return new PrintStream(report, true, StandardCharsets.UTF_8) {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                super.write(bytes, offset, length);
                RECENT.write(bytes, offset, length);
                if (RECENT.size() > 2 * SHOWN_BYTES) {
                    RECENT.writeBytes(takeRecent());
                }
            }
        };
    }

    private static byte[] takeRecent() {
        byte[] all = RECENT.toByteArray();
        RECENT.reset();
        return Arrays.copyOfRange(all, Math.max(0, all.length - SHOWN_BYTES), all.length);
    }
}
