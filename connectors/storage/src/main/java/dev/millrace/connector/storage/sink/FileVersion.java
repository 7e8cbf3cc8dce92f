package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.store.Manifest;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.TopicPartition;

/** Replaces a finished file in one step, through its manifest. Without {@link #publish}, the file stays as it is. */
public final class FileVersion implements Closeable {
    private final ManifestFile manifests;
    private final Manifest last;
    private final OutputFile file;
    private final boolean isTable;
    private final boolean isReplaceable;
    private boolean isPublished;

    FileVersion(SinkConfig config, TopicPartition partition, String name, FileLayout layout) throws IOException {
        isTable = config.isTable(partition.topic());
        isReplaceable = isTable || config.replacesFiles();
        manifests = new ManifestFile(config, partition);
        last = manifests.claimForRepair();
        file = new OutputFile(manifests.stage(name), layout, config.compression());
    }

    public void write(byte[] row) throws IOException {
        file.write(row);
    }

    /** Returns whether the file has no rows, and its name would be in the way of a new topic's file. */
    public boolean isNeedless() {
        return file.records() == 0 && !isReplaceable;
    }

    public void publish() throws IOException {
        // A table without a timestamp counts as one of an earlier release.
        Long timestamp = isTable && last.moves().isEmpty() ? Long.valueOf(TableFile.NONE) : last.timestamp();
        manifests.replace(last, last.followedBy(last.next(), timestamp, List.of(file.complete()), isReplaceable), true);
        isPublished = true;
    }

    @Override
    public void close() throws IOException {
        if (!isPublished) {
            file.abandon();
            manifests.discardStaged(last);
        }
    }
}
