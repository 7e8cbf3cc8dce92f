package dev.millrace.broker.metadata.quorum.kraft;

import java.io.IOException;
import java.io.UncheckedIOException;

/** An operation on the disk, for the interfaces of kafka-raft, which allow no checked exceptions. */
@FunctionalInterface
interface DiskAccess<T> {
    T run() throws IOException;

    /** An operation without a result. */
    @FunctionalInterface
    interface Action {
        void run() throws IOException;
    }

    static <T> T get(DiskAccess<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void perform(Action action) {
        get(() -> {
            action.run();
            return true;
        });
    }
}
