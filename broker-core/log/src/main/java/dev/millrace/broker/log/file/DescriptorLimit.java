package dev.millrace.broker.log.file;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Divides the limit of a process on open files between the logs, the broker's connections and the rest: jars, HTTP, the
 * worker and its plugins.
 *
 * @param total the limit, as {@code ulimit -n} shows it
 */
public record DescriptorLimit(int total) {
    /** An open file takes heap and kernel memory, and opening it again takes only microseconds. */
    private static final int LOG_FILES_MAX = 16_384;

    private static final String LIMITS_ROW = "Max open files";

    /** The limit of this process. The JVM raises it to the hard limit at its start. */
    public static final DescriptorLimit OF_PROCESS = new DescriptorLimit((int) Math.min(read(), Integer.MAX_VALUE));

    /** Returns the number of files that all logs together keep open. */
    public int logFiles() {
        return Math.min(total / 4, LOG_FILES_MAX);
    }

    /** Returns the number of connections that the broker admits. */
    public int connections() {
        return total - logFiles() - total / 4;
    }

    /** Returns the number of connections for each further server, of HTTP or the controller. They are part of the rest. */
    public int sideConnections() {
        return total / 16;
    }

    private static long read() {
        try {
            for (String row : Files.readAllLines(Path.of("/proc/self/limits"))) {
                if (row.startsWith(LIMITS_ROW)) {
                    String limits = row.substring(LIMITS_ROW.length()).strip();
                    return Long.parseLong(limits.substring(0, limits.indexOf(' ')));
                }
            }
        } catch (IOException | NumberFormatException notLinux) {
            return askJvm();
        }
        return askJvm();
    }

    /** The second choice, because the management classes slow down the start. */
    private static long askJvm() {
        long limit = ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
                ? unix.getMaxFileDescriptorCount()
                : -1;
        return limit > 0 ? limit : Long.MAX_VALUE;
    }
}
