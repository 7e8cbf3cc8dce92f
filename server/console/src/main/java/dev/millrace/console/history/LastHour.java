package dev.millrace.console.history;

/** Port for the figures that the process has recorded: a sample every few seconds, for an hour. Any thread. */
public interface LastHour {

    /**
     * Returns the figures of this node: {@code cpu} in cores, {@code heapBytes}, and on Linux {@code residentBytes}. With a
     * broker also {@code recordsIn}, {@code recordsOut}, {@code bytesIn}, {@code bytesOut} and {@code requests} per second.
     */
    Figures node();

    /**
     * Returns the figures of a connector or job on all workers: {@code rate} in records per second, {@code lag} if it is
     * known, and {@code errors}, the failed records since its tasks' start. Has no samples for an unknown name.
     */
    Figures connector(String name);
}
