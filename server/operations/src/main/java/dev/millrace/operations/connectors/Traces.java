package dev.millrace.operations.connectors;

import java.util.List;

/** Shortens the stack traces and errors of connectors. */
public final class Traces {

    private Traces() {}

    /** Returns the first line of a trace and its last cause, unless that repeats it. */
    public static String cause(String trace) {
        List<String> lines = trace.lines().toList();
        String first = lines.isEmpty() ? "" : lines.get(0);
        return plain(first
                + lines.stream()
                        .filter(line -> line.startsWith("Caused by: "))
                        .reduce((outer, inner) -> inner)
                        .filter(cause -> !first.contains(cause.replaceFirst("^Caused by: (\\S+: )?", "")))
                        .map(cause -> " " + cause)
                        .orElse(""));
    }

    /** Removes the names of Connect's exceptions, which wrap most errors of connectors. */
    public static String plain(String error) {
        return error.replaceAll("org\\.apache\\.kafka\\.connect\\.errors\\.\\w+: ", "");
    }
}
