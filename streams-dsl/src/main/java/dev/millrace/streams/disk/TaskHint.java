package dev.millrace.streams.disk;

import dev.millrace.streams.plan.TaskId;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The task that last wrote a table, and its offset, in a file beside the table. Only the assignment uses it, so it may be stale or missing.
 *
 * @param topicId of the changelog; zero without one, and in the files of earlier releases
 */
record TaskHint(TaskId task, long offset, Uuid topicId) {

    private static final Logger LOG = LoggerFactory.getLogger(TaskHint.class);
    private static final int BYTES = 2 * Integer.BYTES + 3 * Long.BYTES;

    static @Nullable TaskHint read(Path folder) {
        try {
            byte[] bytes = Files.readAllBytes(file(folder));
            ByteBuffer in = ByteBuffer.wrap(Arrays.copyOf(bytes, BYTES));
            return bytes.length == BYTES || bytes.length == BYTES - 2 * Long.BYTES
                    ? new TaskHint(
                            new TaskId(in.getInt(), in.getInt()), in.getLong(), new Uuid(in.getLong(), in.getLong()))
                    : null;
        } catch (IOException e) {
            LOG.debug("The task of a table is not known: folder={}", folder, e);
            return null;
        }
    }

    /** Returns whether the offset is one of an earlier topic with the changelog's name. */
    boolean isOutdatedBy(@Nullable Uuid presentId) {
        return presentId != null && !topicId.equals(Uuid.ZERO_UUID) && !topicId.equals(presentId);
    }

    static Path file(Path folder) {
        return folder.resolve("task");
    }

    void write(Path folder) throws IOException {
        byte[] bytes = ByteBuffer.allocate(BYTES)
                .putInt(task.subTopology())
                .putInt(task.partition())
                .putLong(offset)
                .putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .array();
        Files.write(file(folder), bytes, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }
}
