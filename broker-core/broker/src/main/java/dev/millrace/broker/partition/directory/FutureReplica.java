package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.LogCopy;
import dev.millrace.broker.log.PartitionLog;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.log.disk.RenamedDirectory;
import dev.millrace.broker.partition.directory.LogDirectories.Place;
import java.io.IOException;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * Owns the files of a partition's copy in another log directory, {@code topic-partition.number-future}, and makes it
 * the current replica. A single rename switches between the two, so there is exactly one current replica at any time:
 *
 * <pre>
 *   copy, flush ─▶ mark the current one ─▶ rename the future one ─▶ sync ─▶ rename the old one to -delete ─▶ unmark
 * </pre>
 * After a crash the marker file tells which of two directories is obsolete. Blocks on the disks; one thread at a time.
 */
public final class FutureReplica {

    private final Place place;
    private final Disk source;
    private final RenamedDirectory directory;
    private final LogCopy copy;
    private boolean marked;

    private FutureReplica(Place place, Disk source, RenamedDirectory directory, LogCopy copy) {
        this.place = place;
        this.source = source;
        this.directory = directory;
        this.copy = copy;
    }

    /** Opens or creates the copy, like {@link LogCopy#open}. */
    public static FutureReplica open(
            Place place, Disk source, TopicIdPartition id, PartitionLog log, long sourceEnd, long nowMs)
            throws IOException {
        create(place, id);
        RenamedDirectory directory = new RenamedDirectory(place.disk(), DirectoryNames.of(id), place.directory());
        return new FutureReplica(
                place, source, directory, LogCopy.open(directory, DirectoryNames.of(id), log, sourceEnd, nowMs));
    }

    /**
     * Creates the directory. Deletes an existing directory of another topic of the same name, because it is only
     * a copy.
     */
    public static void create(Place place, TopicIdPartition id) throws IOException {
        if (place.disk().exists(place.directory())) {
            Uuid owner = new PartitionMetadataFile(place.disk(), place.directory()).read();
            if (owner != null && !owner.equals(id.topicId())) {
                LogDirectories.delete(place);
            }
        }
        LogDirectories.prepare(place, id);
    }

    public LogCopy copy() {
        return copy;
    }

    /** Flushes the copy and marks the source, so that only the rename is left to do. */
    public void prepareSwap() throws IOException {
        copy.log().flush();
        if (!marked) {
            source.open(marker(), true).close();
            source.syncDirectory("");
            marked = true;
        }
    }

    /** Returns whether {@link #swap} may be called. Partition's loop only. */
    public boolean isReady() {
        return marked && copy.isComplete();
    }

    /** Makes the future replica the current one. Partition's loop only. */
    public PartitionLog swap() throws IOException {
        directory.takeFinalName();
        copy.log().onRenamed(copy.source().recoveryPoint());
        return copy.log();
    }

    /**
     * Removes the marker after the rename failed or appeared to fail: the source stays the current replica in either
     * case.
     */
    public void revokeSwap() throws IOException {
        source.delete(marker());
        source.syncDirectory("");
        marked = false;
    }

    /** Deletes the replaced log once the rename is durable. */
    public void finishSwap(PartitionLog replaced, Executor remover) throws IOException {
        place.disk().syncDirectory("");
        replaced.delete(remover);
        source.syncDirectory("");
        source.delete(marker());
    }

    /** Deletes the copy. */
    public void delete(Executor remover) throws IOException {
        if (marked) {
            revokeSwap();
        }
        copy.log().delete(remover);
    }

    private String marker() {
        return DirectoryNames.markerOf(place.directory());
    }
}
