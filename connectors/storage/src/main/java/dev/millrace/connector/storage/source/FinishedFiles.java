package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.Cleanup;
import dev.millrace.connector.storage.source.offset.Delivery;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.ChangedFileException;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Owns the files that have been read, until the offsets of their last records are committed and they can be moved or
 * deleted. The stored offset decides, so a crash leaves either a file that is read on, or one that only has to be moved. One
 * thread at a time.
 */
final class FinishedFiles {

    private static final Logger LOG = LoggerFactory.getLogger(FinishedFiles.class);

    private final Cleanup cleanup;
    private final OffsetStorageReader offsets;
    private List<ReadFile> waiting = new ArrayList<>();

    /**
     * A file that has been read.
     *
     * @param name of the source partition; empty when the file has no records
     * @param hasFailed whether rows are missing in the topic
     */
    record ReadFile(FileLook look, String name, Delivery delivery, boolean hasFailed) {}

    private enum Outcome {
        REMOVED,
        CHANGED,
        FAILED
    }

    FinishedFiles(Cleanup cleanup, OffsetStorageReader offsets) {
        this.cleanup = cleanup;
        this.offsets = offsets;
    }

    void add(ReadFile file) {
        if (cleanup.deletes(file.hasFailed()) || cleanup.folderFor(file.look(), file.hasFailed()) != null) {
            waiting.add(file);
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Moves or deletes the files whose records are committed. A file that can't be moved is tried again.
     *
     * @return their old paths
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    List<Location> cleanUp() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        Map<Map<String, String>, Map<String, Object>> stored = offsets.offsets(waiting.stream()
                .map(file -> FilePosition.partition(file.name()))
                .toList());
        List<ReadFile> left = new ArrayList<>();
        List<Location> removed = new ArrayList<>();
        for (ReadFile file : waiting) {
            FilePosition committed = FilePosition.ofOffset(stored.get(FilePosition.partition(file.name())));
            if (!file.delivery().isComplete(committed)) {
                left.add(file);
                continue;
            }
            switch (remove(file)) {
                case REMOVED -> removed.add(file.look().path());
                case FAILED -> left.add(file);
                case CHANGED ->
                    LOG.warn(
                            "changed since it was read and stays in its folder: file={}",
                            file.look().path());
            }
        }
        waiting = left;
        return removed;
    }

    private Outcome remove(ReadFile file) {
        Location path = file.look().path();
        try {
            if (cleanup.deletes(file.hasFailed())) {
                path.delete(file.look());
                LOG.info("all rows are committed, deleted: file={}", path);
                return Outcome.REMOVED;
            }
            @Nullable Location folder = cleanup.folderFor(file.look(), file.hasFailed());
            if (folder != null) {
                Location moved = path.moveTo(folder, file.look());
                LOG.info("moved: file={} to={} complete={}", path, moved, !file.hasFailed());
            }
            return Outcome.REMOVED;
        } catch (ChangedFileException e) {
            return Outcome.CHANGED;
        } catch (NoSuchFileException e) {
            LOG.debug("gone since it was read: file={}", path);
            return Outcome.REMOVED;
        } catch (IOException e) {
            LOG.error(
                    "All rows of {} are committed, but it can't be removed from its folder; correct the cause, it will be tried"
                            + " again: {}",
                    path,
                    e.toString());
            return Outcome.FAILED;
        }
    }
}
