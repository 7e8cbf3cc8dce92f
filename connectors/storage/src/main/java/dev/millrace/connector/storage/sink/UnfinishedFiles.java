package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.support.BadRowException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the unfinished files of a topic partition. They are streamed while the task has the memory for it, and spooled beyond. */
final class UnfinishedFiles {

    private static final Logger LOG = LoggerFactory.getLogger(UnfinishedFiles.class);

    /** The memory of a file's names and entries. */
    private static final int FILE_BYTES = 2 << 10;

    /** Up to this size, the store's latency dominates, and several files at a time fit the memory. */
    private static final int SMALL_FILE_BYTES = 1 << 20;

    private final SinkConfig config;
    private final ManifestFile manifests;
    private final MemoryLimit memory;
    private final Spool spool;
    /** By the common part of their names. */
    private final Map<String, OutputFile> files = new LinkedHashMap<>();

    private int streams;

    UnfinishedFiles(SinkConfig config, ManifestFile manifests, MemoryLimit memory) {
        this.config = config;
        this.manifests = manifests;
        this.memory = memory;
        this.spool = new Spool(config.output().scratchFolder());
    }

    boolean isEmpty() {
        return files.isEmpty();
    }

    @Nullable
    OutputFile get(String group) {
        return files.get(group);
    }

    /**
     * Creates the file that begins with a record.
     *
     * @param last the partition's manifest
     */
    OutputFile create(String group, SinkRecord first, FileLayout layout, Manifest last)
            throws IOException, BadRowException {
        String target = target(first, last);
        OutputFile file;
        if (memory.mayStream()) {
            manifests.requireFree(target); // Fails early. The commit checks all files.
            file = new OutputFile(manifests.stage(target), layout, config.compression());
            memory.onStreamOpened();
            streams++;
        } else {
            file = new OutputFile(manifests.stage(target), layout, config.compression(), spool.new Rows());
        }
        files.put(group, file);
        return file;
    }

    private String target(SinkRecord first, Manifest last) throws IOException, BadRowException {
        Optional<String> plain = config.fileName().plainName(first).map(config.compression()::fileName);
        // The first file of all must have the plain name, so that a stranger's file is not taken for it.
        if (plain.isPresent()
                && ((last.next() == 0 && last.files().isEmpty())
                        || !config.output().exists(plain.get()))) {
            return plain.get();
        }
        return config.compression().fileName(config.fileName().name(first));
    }

    long heldBytes() {
        return (long) files.size() * FILE_BYTES + spool.heldBytes();
    }

    long spooledBytes() {
        return spool.size();
    }

    void releaseBuffers() throws IOException {
        for (OutputFile file : files.values()) {
            file.releaseBuffer();
        }
    }

    /** Completes all files. Can be repeated, also after a failure. */
    List<Manifest.Move> complete() throws IOException {
        releaseBuffers();
        config.output()
                .forEach(
                        files.values().stream()
                                .filter(file -> file.size() <= SMALL_FILE_BYTES)
                                .toList(),
                        OutputFile::complete);
        List<Manifest.Move> moves = new ArrayList<>();
        for (OutputFile file : files.values()) {
            moves.add(file.complete());
        }
        return moves;
    }

    void clear() throws IOException {
        files.clear();
        memory.onStreamsClosed(streams);
        streams = 0;
        spool.clear();
    }

    /** Deletes the files, unless a manifest after this one has them. */
    void giveUp(Manifest last) {
        List<OutputFile> abandoned = List.copyOf(files.values());
        try {
            clear();
            config.output().forEach(abandoned, OutputFile::abandon);
            manifests.discardStaged(last);
        } catch (IOException | ConnectException e) {
            LOG.debug("Staged files left for the next task", e);
        }
    }
}
