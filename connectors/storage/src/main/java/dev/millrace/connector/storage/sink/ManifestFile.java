package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.sink.row.PathSegment;
import dev.millrace.connector.storage.store.FencedException;
import dev.millrace.connector.storage.store.LostFileException;
import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.OutputStore;
import dev.millrace.connector.storage.store.PartitionStore;
import dev.millrace.connector.storage.store.StagedFile;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes the {@link Manifest} of a topic partition. Only its owner commits: a task that has lost the partition without noticing it
 * can finish no file. Each call can be repeated after a failure.
 */
final class ManifestFile {

    private static final Logger LOG = LoggerFactory.getLogger(ManifestFile.class);

    /** Each check of an object is a request. */
    private static final int CHECKED_FILES_MAX = 50;

    private static final Pattern NAME = Pattern.compile("(.+)-(\\d{1,9})\\.properties");

    interface Claim {
        void run() throws IOException;
    }

    private final OutputStore output;
    private final TopicPartition partition;
    private final boolean isTable;
    private final String name;
    private final PartitionStore store;

    ManifestFile(SinkConfig config, TopicPartition partition) {
        this(config, partition, PathSegment.of(partition.topic()));
    }

    ManifestFile(SinkConfig config, TopicPartition partition, String segment) {
        this.output = config.output();
        this.partition = partition;
        this.isTable = config.isTable(partition.topic());
        this.name = config.manifestFolder() + "/" + segment + "-" + partition.partition() + ".properties";
        this.store = output.partition(name, config.connector(), partition);
    }

    /** Returns the partitions that have a manifest, with the {@link PathSegment} of each topic. */
    static List<TopicPartition> list(SinkConfig config) throws IOException {
        return config.output().folder().resolve(config.manifestFolder()).children().stream()
                .sorted()
                .map(file -> NAME.matcher(file.name()))
                .filter(Matcher::matches)
                .map(name -> new TopicPartition(name.group(1), Integer.parseInt(name.group(2))))
                .toList();
    }

    StagedFile stage(String target) {
        return store.stage(target);
    }

    /** Returns {@link Manifest#EMPTY} when nothing of the partition has been written. */
    Manifest read() throws IOException {
        try {
            return store.read();
        } catch (IllegalArgumentException e) {
            throw new ConnectException(output.folder().resolve(name) + " is damaged (" + e.getMessage()
                    + "); delete it, and the connector goes on at its committed offset");
        }
    }

    /** Leaves a claim for later when the disk is full or the store unavailable: a task that opens its partitions can't wait. */
    void unlessTransient(Claim claim) throws IOException {
        try {
            claim.run();
        } catch (IOException e) {
            if (!output.isTransient(e)) {
                throw e;
            }
            LOG.info("Partition taken over later: partition={} error={}", partition, e.getMessage());
        }
    }

    /**
     * Takes the partition over, and publishes the files of the last manifest. A topic that was created again is written from its beginning.
     *
     * @param replaces whether the replaceable files of the earlier topic are deleted then. That of a table is retired instead.
     */
    Manifest claim(String owner, @Nullable String topicId, boolean replaces) throws IOException {
        return store.locked(() -> {
            Manifest last = read();
            store.publish(last);
            if (last.isPurged()) {
                requireGone(last.lastingFiles(replaces));
            }
            boolean isRenewed = last.isOfOtherTopic(topicId);
            if (isRenewed && !isTable) {
                store.write(last.ownedBy(owner)); // Stores that they are published, so that none counts as lost.
                delete(replaces || last.isRetired() ? last.replaceable() : List.of());
                last = Manifest.EMPTY;
            }
            Manifest mine = isRenewed && isTable
                    ? last.retired().ownedBy(owner)
                    : withoutDeleted(last).ownedBy(owner, topicId);
            store.write(mine);
            store.tidy();
            return mine;
        });
    }

    private void delete(List<String> files) throws IOException {
        output.forEach(files, file -> output.folder().resolve(file).deleteIfExists());
    }

    /** The source may have lost the rows of these files, or may send them again. Only the user knows. */
    private void requireGone(List<String> purged) throws IOException {
        for (String file : purged) {
            if (output.exists(file)) {
                throw new ConnectException(
                        output.folder().resolve(file)
                                + " has rows from before a purge, which would double: move the old files away and restart the sink, or choose another folder");
            }
        }
    }

    /** Takes the partition from a stopped task, and leaves its offset and files as they are. */
    Manifest claimForRepair() throws IOException {
        return store.locked(() -> {
            Manifest last = read();
            store.publish(last);
            Manifest mine = last.ownedBy(UUID.randomUUID().toString());
            store.write(mine);
            store.tidy();
            return mine;
        });
    }

    /** Warns, once, of the latest files of a finite input that are gone. The file of a table is written again at each start. */
    private Manifest withoutDeleted(Manifest last) throws IOException {
        List<String> files = isTable ? List.of() : last.replaceable();
        List<String> gone = new ArrayList<>();
        for (String file : files.subList(Math.max(0, files.size() - CHECKED_FILES_MAX), files.size())) {
            if (!output.exists(file)) {
                gone.add(file);
            }
        }
        if (gone.isEmpty()) {
            return last;
        }
        Code.INCOMPLETE_TARGET.warn(
                "{} of an earlier run is gone{}, and its rows are not written again; to write all rows, {start-again}",
                output.folder().resolve(gone.get(0)),
                gone.size() == 1 ? "" : ", as are other files");
        return new Manifest(
                last.owner(),
                last.topicId(),
                last.next(),
                last.timestamp(),
                last.moves(),
                files.stream().filter(file -> !gone.contains(file)).toList(),
                last.names());
    }

    /**
     * Finishes files: after this, they have their final names.
     *
     * @throws ConnectException when another task has the partition, or a file of that name exists
     */
    void replace(Manifest last, Manifest next) throws IOException {
        replace(last, next, false);
    }

    /** @param overwrites whether the files are known to be the sink's own */
    void replace(Manifest last, Manifest next, boolean overwrites) throws IOException {
        store.locked(() -> {
            Manifest stored = read();
            if (!stored.owner().equals(last.owner())) {
                throw new FencedException(partition, output.folder());
            }
            if (!stored.equals(next)) {
                output.forEach(next.moves(), move -> {
                    if (!overwrites) {
                        requireOwn(move.target(), last);
                    }
                    store.requireStaged(move);
                });
                if (last.isRetired()) {
                    delete(last.replaceable().stream()
                            .filter(file -> !next.replaceable().contains(file))
                            .toList());
                }
                store.write(next);
            }
            store.publish(next);
            store.tidy();
            return next;
        });
    }

    /** Stores a purged or retired manifest, so that the next claim takes its topic for a new one. Returns the last manifest. */
    Manifest endTopic(UnaryOperator<Manifest> ending) throws IOException {
        return store.locked(() -> {
            Manifest last = read();
            store.publish(last);
            store.write(ending.apply(last));
            return last;
        });
    }

    /** Sets the offset to continue at. */
    void reset(long offset) throws IOException {
        store.locked(() -> {
            Manifest last = read();
            if ((last.isPurged() || last.isRetired()) && offset == 0) {
                return last; // The next claim begins there, and needs the names.
            }
            try {
                store.publish(last);
            } catch (LostFileException e) {
                LOG.info("The new offset replaces a manifest with a missing file: partition={}", partition, e);
            }
            Manifest reset = Manifest.startingAt(offset);
            store.write(reset);
            store.tidy();
            return reset;
        });
    }

    /** Deletes the staged files, unless they have been committed since this manifest, or another task has the partition. */
    void discardStaged(Manifest last) throws IOException {
        store.locked(() -> {
            if (read().equals(last)) {
                store.discardStaged();
            }
            return last;
        });
    }

    /** @throws ConnectException when the file exists, unless it is a table that gets a new version */
    void requireOwn(String target, Manifest last) throws IOException {
        boolean isOwn = last.isRetired()
                ? last.replaceable().contains(target)
                : last.moves().stream().anyMatch(move -> move.target().equals(target));
        if (!isTable || !isOwn) {
            requireFree(target);
        }
    }

    /** @throws ConnectException when the file exists */
    void requireFree(String target) throws IOException {
        if (output.exists(target)) {
            throw new ConnectException(output.folder().resolve(target)
                    + " exists and is not replaced: move it away, or choose another name or folder");
        }
    }
}
