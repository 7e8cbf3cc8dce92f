package dev.millrace.cli.cluster;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/** Identifies a process by its pid and start time, because the system reuses pids. */
record ProcessIdentity(long pid, String startTime) {

    private static final Path BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

    /** The position of the start time in /proc/PID/stat, counted from the state. */
    private static final int START_TIME_FIELD = 19;

    /** Returns the identity of a running process. */
    static Optional<ProcessIdentity> of(long pid) throws IOException {
        Optional<String> startTime = Files.exists(BOOT_ID)
                ? linuxStartTime(pid)
                : ProcessHandle.of(pid)
                        .flatMap(process -> process.info().startInstant())
                        .map(Instant::toString);
        return startTime.map(time -> new ProcessIdentity(pid, time));
    }

    /** On Linux, Java's start time shifts when the clock is set, and Java counts a zombie as alive. */
    private static Optional<String> linuxStartTime(long pid) throws IOException {
        Path file = Path.of("/proc", Long.toString(pid), "stat");
        try {
            String stat = Files.readString(file, StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return fields[0].equals("Z")
                    ? Optional.empty()
                    : Optional.of(Files.readAllLines(BOOT_ID).get(0) + "+" + fields[START_TIME_FIELD]);
        } catch (IOException e) {
            if (Files.exists(file)) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Returns the process if it still runs. */
    Optional<ProcessHandle> find() throws IOException {
        return of(pid).filter(this::equals).flatMap(same -> ProcessHandle.of(pid));
    }
}
