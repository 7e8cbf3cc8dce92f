package dev.millrace.broker.log;

import dev.millrace.broker.log.batch.BatchValidator;

/** Measures the work of appends, like a thread's CPU time: read it before and after. Any thread. */
public final class AppendCost {

    private AppendCost() {}

    /** Returns how many bytes the calling thread has decompressed so far, to validate the batches of clients. */
    public static long bytesDecompressed() {
        return BatchValidator.bytesDecompressedByThisThread();
    }
}
