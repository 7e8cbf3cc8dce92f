package dev.millrace.pipeline.job;

import dev.millrace.rows.Causes;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the place of a failure in the code of a job. */
public final class JobFrames {

    private JobFrames() {}

    /** Returns the innermost call in the job's class or in its package, such as {@code Sales.java:12}. */
    public static Optional<String> place(Throwable failure, String jobClass) {

        return Causes.of(failure)
                .flatMap(cause -> Stream.of(cause.getStackTrace()))
                .filter(frame -> frame.getFileName() != null && isOwn(frame.getClassName(), jobClass))
                .findFirst()
                .map(frame -> frame.getFileName() + ":" + frame.getLineNumber());
    }

    /** Returns the place as the start of a message; empty if the job's code has no part in the failure. */
    static String prefix(Throwable failure, String jobClass) {
        return place(failure, jobClass).map(place -> place + ": ").orElse("");
    }

    private static boolean isOwn(String className, String jobClass) {
        return className.equals(jobClass)
                || className.startsWith(jobClass + "$")
                || (packageOf(className).equals(packageOf(jobClass)) && !className.startsWith("dev.millrace."));
    }

    private static String packageOf(String className) {
        return className.substring(0, className.lastIndexOf('.') + 1);
    }
}
