package dev.millrace.kafkatests;

import dev.millrace.broker.audit.AuditLog;
import dev.millrace.broker.thread.ProcessHalt;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** Runs Kafka's tests against Millrace. Prints a line for each class and each failure, and writes a log for each class. */
public final class KafkaTests {

    private static final PrintStream CONSOLE = System.out;

    private KafkaTests() {}

    /** @param arguments the folder for the logs, then the entries of a {@link Selection} */
    public static void main(String[] arguments) throws IOException {
        ServerTakeover.install();
        UnsupportedGroups.skipTheirTests();
        PluginDiscovery.useManifests();
        // The daemon threads of these two belong to the process, and the first test would report them as its leaks.
        ProcessHalt.ofThisProcess();
        AuditLog.flush();
        String[] entries = Arrays.copyOfRange(arguments, 1, arguments.length);
        System.setProperty(OmittedVariants.ENTRIES, String.join("\n", entries));
        Selection selection = new Selection(entries);
        boolean passed = true;
        for (ClassSelector type : selection.classes()) {
            Path file = Path.of(arguments[0], type.getClassName() + ".log");
            try (PrintStream log = new PrintStream(file.toFile())) {
                System.setOut(log);
                System.setErr(log);
                passed &= run(type, selection, log);
            }
        }
        System.exit(passed ? 0 : 1);
    }

    private static boolean run(ClassSelector type, Selection selection, PrintStream log) {
        SummaryGeneratingListener counts = new SummaryGeneratingListener();
        LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request()
                .selectors(type)
                .filters(selection)
                .configurationParameter("junit.jupiter.extensions.autodetection.enabled", "true")
                .configurationParameter("junit.jupiter.execution.timeout.default", "180s");
        try {
            LauncherFactory.create().execute(request.build(), counts, new Progress(log));
        } catch (RuntimeException e) {
            e.printStackTrace(log);
            CONSOLE.println("FAILED " + type.getClassName() + " can't be loaded: see its log");
            return false;
        }
        TestExecutionSummary summary = counts.getSummary();
        CONSOLE.printf(
                "%4d passed %3d failed %3d skipped %4d s  %s%n",
                summary.getTestsSucceededCount(),
                summary.getTotalFailureCount(),
                summary.getTestsSkippedCount() + summary.getTestsAbortedCount() + summary.getContainersSkippedCount(),
                (summary.getTimeFinished() - summary.getTimeStarted()) / 1000,
                type.getClassName());
        return summary.getTotalFailureCount() == 0 && summary.getTestsSucceededCount() > 0;
    }

    private record Progress(PrintStream log) implements TestExecutionListener {
        @Override
        public void executionStarted(TestIdentifier test) {
            if (test.isTest()) {
                log.println("STARTED " + name(test));
            }
        }

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            if (test.isTest()) {
                log.println(result.getStatus() + " " + name(test));
            }
            result.getThrowable().ifPresent(cause -> {
                cause.printStackTrace(log);
                CONSOLE.printf("%s %s: %.300s%n", result.getStatus(), name(test), cause);
            });
        }

        private static String name(TestIdentifier test) {
            return test.getSource().orElse(null) instanceof MethodSource method
                            && !test.getDisplayName().contains(method.getMethodName())
                    ? method.getMethodName() + " " + test.getDisplayName()
                    : test.getDisplayName();
        }
    }
}
