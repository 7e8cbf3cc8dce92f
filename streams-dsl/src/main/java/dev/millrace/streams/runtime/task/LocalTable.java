package dev.millrace.streams.runtime.task;

import dev.millrace.streams.disk.DiskStorage;
import dev.millrace.streams.state.table.ByteTable;
import dev.millrace.streams.state.table.ChangelogExtent;
import dev.millrace.streams.state.table.Checkpoint;
import dev.millrace.streams.state.table.TableOwner;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A table of a task, with its position in its changelog or, without one, in the task's input. The task's thread only. */
public final class LocalTable {

    private static final Logger LOG = LoggerFactory.getLogger(LocalTable.class);
    private static final long UNKNOWN = -1;
    private static final long UNSAVED_RESTORATION_MAX = 50_000;

    /** Changes when a standby is promoted. */
    TaskSlot slot;

    final @Nullable TopicPartition changelog;
    public final DiskStorage storage;
    public final ByteTable rows;
    private final TableOwner owner;
    private Uuid topicId = Uuid.ZERO_UUID;
    private long offset = UNKNOWN;
    private long checkpointOffset;

    LocalTable(TaskSlot slot, @Nullable TopicPartition changelog, DiskStorage storage, TableOwner owner) {
        this.slot = slot;
        this.changelog = changelog;
        this.storage = storage;
        this.owner = owner;
        this.rows = new ByteTable(storage, owner);
    }

    /** Keeps the stored rows if the changelog continues them, else deletes them. Returns the offset to restore from. */
    public long resume(ChangelogExtent extent, long wallClockMs) {
        Checkpoint checkpoint = storage.checkpoint();
        if (checkpoint != null) {
            String conflict = extent.conflictWith(checkpoint, owner.layout(), wallClockMs);
            if (conflict == null) {
                checkpointOffset = checkpoint.offset();
                owner.onResume(checkpoint.attributes());
            } else {
                LOG.warn("Local state is rebuilt from its changelog: changelog={} reason={}", changelog, conflict);
                storage.clear();
            }
        }
        topicId = extent.topicId();
        offset = Math.max(checkpointOffset, extent.start());
        return offset;
    }

    /** Keeps the stored rows of a table without a changelog, even if they are out of step with the input: nothing can rebuild them. */
    void resumeUnlogged() {
        offset = slot.committedSum();
        checkpointOffset = offset;
        Checkpoint checkpoint = storage.checkpoint();
        if (checkpoint == null) {
            return;
        }
        if (!checkpoint.layout().equals(owner.layout())) {
            LOG.warn("Store {} of task {} starts empty: its type has changed.", owner.name(), slot.id);
            storage.clear();
            return;
        }
        owner.onResume(checkpoint.attributes());
        if (checkpoint.offset() != offset) {
            LOG.warn(
                    "Store {} of task {} has no changelog, and was saved at input offset {} while the task continues at {}: "
                            + "enable its logging to keep the two in step.",
                    owner.name(),
                    slot.id,
                    checkpoint.offset(),
                    offset);
        }
    }

    /** Records that the rows include all committed changes before the offset. */
    public void advance(long next) {
        offset = Math.max(offset, next);
    }

    /** Saves a long restoration, whose rows would take too much memory once the task uses them. */
    public void onRestoreEnd(long wallClockMs) {
        if (tail() >= UNSAVED_RESTORATION_MAX) {
            checkpointInBackground(wallClockMs);
        }
    }

    /** Has another thread sort and write the packed rows of a restoration or a load, while this one goes on with other tables. */
    public void checkpointInBackground(long wallClockMs) {
        Runnable write = rows.detachCheckpoint(topicId, offset, wallClockMs);
        checkpointOffset = offset;
        if (write != null) {
            var writer = new Thread(write, "millrace-state-writer-" + changelog);
            writer.setDaemon(true);
            writer.start();
        }
    }

    /** Returns the number of offsets that a restart would replay. */
    public long tail() {
        return Math.max(0, offset - checkpointOffset);
    }

    /** Returns whether the task has written uncommitted rows to the disk, so that a restart would read the whole changelog. */
    boolean isSpilled() {
        Checkpoint last = storage.checkpoint();
        return slot.running() && last != null && last.isSpill();
    }

    public void checkpoint(long wallClockMs, boolean evict) {
        if (offset != UNKNOWN) {
            rows.checkpoint(topicId, offset, wallClockMs, evict);
            checkpointOffset = offset;
        }
    }
}
