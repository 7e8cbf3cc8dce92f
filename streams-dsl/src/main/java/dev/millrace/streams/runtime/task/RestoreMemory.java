package dev.millrace.streams.runtime.task;

import dev.millrace.streams.disk.MemoryBudget;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Bounds the memory of the rows that a thread has read from changelogs. The stream thread only. */
public final class RestoreMemory {

    /** Restored rows get this part of the thread's memory. They are packed, and all of it would save no CPU time. */
    private static final int MEMORY_DIVISOR = 4;

    private RestoreMemory() {}

    /** Starts to write the largest table while a third of the memory is left for reading on, and waits for writes when none is left. */
    public static void keepWithin(MemoryBudget budget, List<LocalTable> tables) {
        long bytesMax = budget.rowBytesPerThread() / MEMORY_DIVISOR;
        if (tables.stream().mapToLong(table -> table.rows.restoredBytes()).sum() > bytesMax / 3 * 2) {
            Collections.max(tables, Comparator.comparingLong(table -> table.rows.restoredBytes()))
                    .checkpointInBackground(System.currentTimeMillis());
        }
        long excess =
                tables.stream().mapToLong(table -> table.rows.memoryBytes()).sum() - bytesMax;
        for (LocalTable table : tables) {
            if (excess > 0 || !table.rows.isWriting()) {
                excess -= table.rows.memoryBytes();
                table.rows.awaitDetached();
                excess += table.rows.memoryBytes();
            }
        }
    }
}
