package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.file.FileBytes;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.Delivery;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.source.offset.KnownFile;
import dev.millrace.connector.storage.source.offset.KnownFiles;
import dev.millrace.connector.storage.source.offset.SharedFile;
import dev.millrace.connector.storage.store.FileId;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the order in which a task reads its files, from their appearance to their removal. One thread at a time. */
final class FileQueue {

    private static final Logger LOG = LoggerFactory.getLogger(FileQueue.class);

    private final SourceFormat format;
    private final SourceConfig config;
    private final Map<String, String> share;
    private final Contact contact;
    private final OffsetStorageReader offsets;
    private final KnownFiles store;
    private final InputFiles input;
    private final FileContents contents;
    private final FileRegister register;
    private final FinishedFiles finished;
    private final LeftOutFolders folders;
    private final RemainingRecords remaining = new RemainingRecords();
    private final Deque<KnownFile> waiting = new ArrayDeque<>();

    private List<FileLook> lastLooks = List.of();
    private boolean hasSeenFiles;

    /** The files to describe if they have no rows; empty if that is done, or is not the job of this task. */
    private List<Location> undescribed = List.of();

    /**
     * Creates the queue.
     *
     * @param share settings that {@link TaskShare} made
     */
    FileQueue(
            SourceFormat format,
            Map<String, String> share,
            OffsetStorageReader offsets,
            InstantSource clock,
            Contact contact) {
        this.contact = contact;
        this.format = format;
        this.config = format.config();
        this.share = share;
        this.offsets = offsets;
        this.store = new KnownFiles(
                offsets, config.stores()::parse, TaskShare.index(share), TaskShare.count(share), config.ranges());
        this.input = new InputFiles(config, clock);
        this.contents = new FileContents(format);
        this.register = new FileRegister(config, store, contents);
        this.folders = new LeftOutFolders(format.config());
        this.finished = new FinishedFiles(config.cleanup(), offsets);
    }

    /** Queues finite files in their order. */
    void start() throws IOException {
        List<KnownFile> known = register.load();
        known.stream().map(KnownFile::formatState).distinct().forEach(format::restore);
        if (config.follow()) {
            return;
        }
        Set<Location> mine = new LinkedHashSet<>();
        TaskShare.files(share).forEach(file -> mine.add(config.stores().parse(file)));
        if (mine.isEmpty()) {
            mine.addAll(input.list());
        }
        // Files of other tasks matter too: one of these files may be a copy.
        Set<Location> all = new LinkedHashSet<>(input.listPresent());
        all.addAll(mine);
        List<FileLook> looks = sorted(all);
        register.match(all, looks, file -> mine.contains(file.path()));
        List<Location> unread =
                looks.stream().filter(this::mayHaveNewRows).map(FileLook::path).toList();
        format.expect(unread);
        if (TaskShare.index(share) == 0 && !config.cleanup().isOn()) {
            undescribed = known.isEmpty() && config.describesEmptyInput() ? unread : List.of();
            register.warnOfReplacedFiles();
        }
        for (FileLook look : looks) {
            if (mine.remove(look.path())) {
                KnownFile file = Objects.requireNonNull(register.at(look.path()));
                FilePosition position = file.position();
                if (!isDone(file, look)) {
                    waiting.add(file);
                    remaining.plan(look.path(), look.bytes() - (position == null ? 0 : position.offset()));
                }
            }
        }
        if (!config.cleanup().isOn()) { // Else an earlier run of this task has moved or deleted them.
            mine.forEach(gone -> waiting.add(KnownFile.unread(gone, FileId.NONE)));
        }
    }

    /** With {@code follow}, queues files that are new or have grown, once the queue is empty. */
    void lookForMore() throws IOException {
        if (!config.follow() || !waiting.isEmpty()) {
            return;
        }
        Set<Location> listed = new LinkedHashSet<>(input.listPresent());
        input.lostFolder()
                .ifPresentOrElse(
                        folder -> contact.onRetry(this, "the folder " + folder + " is gone; restore or mount it"),
                        () -> contact.onSuccess(this));
        Set<Location> all = new LinkedHashSet<>(listed);
        all.addAll(register.paths());
        List<FileLook> looks = sorted(all);
        if (looks.equals(lastLooks)) {
            return;
        }
        boolean isFirst = !hasSeenFiles;
        List<KnownFile> grown = new ArrayList<>();
        List<Location> unread = new ArrayList<>();
        for (FileLook look : register.match(listed, looks, file -> isFirst && isMine(file))) {
            KnownFile file = register.at(look.path());
            if (file != null && !look.equals(file.look())) {
                if (mayHaveNewRows(look)) {
                    unread.add(look.path());
                }
                if (!isDone(file, look) && isMine(look)) {
                    grown.add(file);
                } else {
                    register.put(file.seen(look));
                }
            }
        }
        // A renamed log is read to its end before the new one.
        grown.sort(Comparator.comparing(file -> file.position() == null));
        waiting.addAll(grown);
        unread.sort(null);
        format.expect(unread);
        lastLooks = looks;
        hasSeenFiles |= !looks.isEmpty();
    }

    private boolean mayHaveNewRows(FileLook look) {
        KnownFile file = register.at(look.path());
        return file == null || !file.isFinished() || file.wasModified(look);
    }

    /** Returns the record for an input in which the task has found no row, once; null if it gets none. */
    @Nullable
    SourceRecord describeEmptyInput() throws IOException {
        SourceRecord record = undescribed.isEmpty() ? null : EmptyInput.record(format, undescribed, offsets);
        undescribed = List.of();
        return record;
    }

    /** Returns whether a file need not be opened again, which saves requests for each object at each start. */
    private boolean isDone(KnownFile file, FileLook look) {
        return file.isFinished() && file.isSameObject(look) && !config.cleanup().isOn();
    }

    /** Returns null when the queue is empty. */
    @Nullable
    FileRecords openNext() throws IOException {
        for (KnownFile file = waiting.poll(); file != null; file = waiting.poll()) {
            try {
                FileLook look = file.path().look();
                if (config.follow() && hasMoved(file)) {
                    lookAgain();
                    return null;
                }
                requireRowsInPlace(file.path());
                OpenFile opened = OpenFile.open(look, format, resumeAt(file, look));
                return new FileRecords(opened, format, file, store::newName, folders);
            } catch (UnavailableException | UncheckedIOException e) {
                waiting.addFirst(file);
                throw e;
            } catch (NoSuchFileException e) {
                if (!config.follow()) {
                    throw new ConnectException(
                            file.path() + " was there when the connector started and is gone now", e);
                }
                LOG.debug("gone since it was listed: file={}", file.path());
            } catch (KafkaException e) {
                if (config.follow() && hasMoved(file)) {
                    lookAgain();
                } else {
                    setAside(file, e);
                }
            }
        }
        return null;
    }

    /** Each task refuses a shared file whose rows have moved, whichever of them has passed the edit. */
    private void requireRowsInPlace(Location path) throws IOException {
        for (SharedFile begun : store.shared(path)) {
            try (FileBytes bytes = FileBytes.open(path)) {
                if (!begun.isInPlace(bytes)) {
                    throw Code.STALE_OFFSETS.error(
                            "{} was begun by {} tasks, and an edit has moved its rows between them: give the edited rows their"
                                    + " former length, or {start-again}",
                            path,
                            begun.readers());
                }
            }
        }
    }

    /**
     * Returns the position to go on from. An edit may lie behind the first bytes, which identify a file, so a finite file that
     * was modified is compared with all rows that were read of it.
     */
    private @Nullable FilePosition resumeAt(KnownFile file, FileLook look) {
        FilePosition position = file.position();
        if (position == null
                || (config.follow() && format.filesMayGrow() && !look.path().isRemote())
                || position.rowsHash() == FilePosition.UNKNOWN
                || !file.wasModified(look)
                || contents.repeats(look, file)) {
            return position;
        }
        OpenFile.requireRestart(file.path(), config, position);
        return null;
    }

    /**
     * Returns whether another file has taken the name since the file was queued. Log rotation can rename files at any time.
     */
    private static boolean hasMoved(KnownFile file) throws IOException {
        return file.id().isKnown() && !file.path().look().id().isSameFile(file.id());
    }

    private void lookAgain() {
        waiting.clear();
        lastLooks = List.of();
    }

    /** Closes a file that was read to its present end, and keeps its reading position. */
    void close(FileRecords records) throws IOException {
        close(records, false);
    }

    /**
     * Closes a file at a malformed row.
     *
     * @throws KafkaException the error, unless the task goes on with the next file
     */
    void fail(FileRecords records, KafkaException error) throws IOException {
        close(records, true);
        goOnAfter(records.path(), error);
    }

    private void close(FileRecords records, boolean hasFailed) throws IOException {
        register.put(records.known(!hasFailed));
        remaining.finish(records.path());
        if (config.cleanup().isOn()) {
            finished.add(records.finished(hasFailed));
        }
        records.close();
    }

    /** Leaves out a file that can't be opened, when there is a folder for such files. */
    private void setAside(KnownFile file, KafkaException error) throws IOException {
        if (!setsAside()) {
            throw error;
        }
        FileLook look;
        try {
            look = file.path().look();
        } catch (UnavailableException e) {
            waiting.addFirst(file);
            throw e;
        }
        register.put(file.seen(look));
        finished.add(new FinishedFiles.ReadFile(look, file.name(), new Delivery(), true));
        goOnAfter(file.path(), error);
    }

    private void goOnAfter(Location file, KafkaException error) {
        if (config.haltsOnError()) {
            throw error;
        }
        LOG.error("can't be read and is set aside: file={} error={}", file, error.getMessage());
    }

    /** Estimates the records after those that the task has read; -1 without an estimate, as for files that it follows. */
    long remainingRecords(long recordsRead, @Nullable FileRecords open) throws IOException {
        if (config.follow()) {
            return -1;
        }
        if (open == null) {
            return waiting.isEmpty() ? 0 : -1;
        }
        return remaining.estimate(recordsRead, open.path(), open.unreadBytes());
    }

    /** Returns whether there is a folder for files that can't be read. */
    boolean setsAside() {
        return config.cleanup().failed() != null;
    }

    /** Returns whether files wait to be moved or deleted. */
    boolean hasFinishedFiles() {
        return !finished.isEmpty();
    }

    /** Moves or deletes the files whose records are committed. */
    void cleanUp() {
        register.forget(finished.cleanUp());
    }

    private List<FileLook> sorted(Collection<Location> paths) throws IOException {
        return FileRegister.looks(paths).stream().sorted(config.fileOrder()).toList();
    }

    private boolean isMine(FileLook file) {
        return TaskShare.count(share) == 1
                || config.sharesFiles()
                || contents.beginning(file).stream().anyMatch(beginning -> TaskShare.takes(share, beginning));
    }
}
