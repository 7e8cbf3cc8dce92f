package dev.millrace.connector.storage.store.s3;

import dev.millrace.connector.storage.store.FencedException;
import dev.millrace.connector.storage.store.LostFileException;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.PartitionStore;
import dev.millrace.connector.storage.store.StagedFile;
import dev.millrace.connector.storage.store.s3.ManifestObject.State;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.HashSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.apache.kafka.common.TopicPartition;

/**
 * Commits the files of a topic partition to a bucket, which has neither renames nor locks.
 *
 * <ol>
 *   <li>The manifest's object announces the files, so that the next task finds their uploads after a crash.
 *   <li>Their parts are uploaded. Readers see nothing of an upload that is not completed.
 *   <li>The manifest gets the uploads and the next offset. This write is the commit.
 *   <li>The uploads are completed, by this task or the next one.
 *   <li>Other uploads of the announced files are aborted, and the announcement is removed.
 * </ol>
 *
 * Uploads may run on several threads while the task's thread waits for them.
 */
final class S3Partition implements PartitionStore {

    private final S3Output output;
    private final ManifestObject object;
    private final TopicPartition partition;
    private final Set<String> unannounced = new HashSet<>();
    /** Lets a repeated call continue. */
    private final Set<Manifest.Move> published = ConcurrentHashMap.newKeySet();
    /** The last manifest that this task has tried to write. */
    private Manifest written = Manifest.EMPTY;

    S3Partition(S3Output output, ManifestObject object, TopicPartition partition) {
        this.output = output;
        this.object = object;
        this.partition = partition;
    }

    @Override
    public <T> T locked(Change<T> change) throws IOException {
        return change.run();
    }

    @Override
    public Manifest read() throws IOException {
        return object.read().manifest();
    }

    @Override
    public void write(Manifest manifest) throws IOException {
        written = manifest;
        object.write(new State(
                manifest,
                published.containsAll(manifest.moves()),
                object.state().uploads()));
    }

    @Override
    public StagedFile stage(String target) {
        unannounced.add(target);
        return new S3Upload(this, output.folder().resolve(target), target);
    }

    /** Announces all staged files in one write, unless this one is announced. */
    synchronized void announce(String target) throws IOException {
        if (unannounced.contains(target)) {
            State state = object.read();
            if (!state.manifest().owner().equals(written.owner())) {
                throw new FencedException(partition, output.folder());
            }
            Set<String> uploads = new HashSet<>(state.uploads());
            uploads.addAll(unannounced);
            object.write(new State(state.manifest(), state.isPublished(), uploads));
            unannounced.clear();
        }
    }

    boolean mayHaveCommitted(Manifest.Move move) {
        return written.moves().contains(move);
    }

    /** The last part of each upload has just shown that it exists. */
    @Override
    public void requireStaged(Manifest.Move move) {}

    @Override
    public void publish(Manifest manifest) throws IOException {
        if (object.state().isPublished()) {
            published.addAll(manifest.moves());
        }
        output.forEach(
                manifest.moves().stream()
                        .filter(move -> !published.contains(move))
                        .toList(),
                move -> {
                    publish(move, manifest.next());
                    published.add(move);
                });
    }

    private void publish(Manifest.Move move, long next) throws IOException {
        S3Location file = output.folder().resolve(move.target());
        try {
            MultipartUpload.parse(file, move.temporary()).complete();
        } catch (NoSuchFileException completedOrAborted) {
            if (!S3Objects.exists(file)) {
                throw new LostFileException(
                        file
                                + " is missing, and so is its upload. If the file was moved away, set the connector's offset of "
                                + partition + " to " + next
                                + "; if the upload was aborted, to that of the file's first record",
                        completedOrAborted);
            }
        }
    }

    @Override
    public void tidy() throws IOException {
        State state = object.state();
        if (!state.uploads().isEmpty() || !state.isPublished()) {
            Queue<MultipartUpload> leftovers = new ConcurrentLinkedQueue<>();
            output.forEach(
                    state.uploads(),
                    target -> leftovers.addAll(
                            MultipartUpload.list(output.folder().resolve(target))));
            if (!leftovers.isEmpty()) {
                // Proves that they are not those of a later task, and fails a commit that is still on its way.
                object.write(state);
                output.forEach(leftovers, MultipartUpload::abort);
            }
            object.write(new State(state.manifest(), true, Set.of()));
        }
        published.clear();
    }

    @Override
    public void discardStaged() throws IOException {
        unannounced.clear();
        tidy();
    }
}
