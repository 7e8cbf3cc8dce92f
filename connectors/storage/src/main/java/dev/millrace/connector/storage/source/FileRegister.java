package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.offset.FileMatch;
import dev.millrace.connector.storage.source.offset.KnownFile;
import dev.millrace.connector.storage.source.offset.KnownFiles;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Owns the reading positions of a task's files, and finds each file again after it was renamed. One thread at a time. */
final class FileRegister {

    private static final Logger LOG = LoggerFactory.getLogger(FileRegister.class);

    private final SourceConfig config;
    private final KnownFiles store;
    private final FileMatch.Contents contents;

    /** The files of the input, and files that were renamed to a name outside it. */
    private Map<Location, KnownFile> present = new LinkedHashMap<>();
    /** Known files that were not found; they may come back. */
    private List<KnownFile> missing = new ArrayList<>();

    private final Set<Location> pathsLoaded = new HashSet<>();

    FileRegister(SourceConfig config, KnownFiles store, FileMatch.Contents contents) {
        this.config = config;
        this.store = store;
        this.contents = contents;
    }

    /** Loads the stored positions, the latest file first. */
    List<KnownFile> load() {
        missing.addAll(store.numbered());
        return List.copyOf(missing);
    }

    @Nullable
    KnownFile at(Location path) {
        return present.get(path);
    }

    Set<Location> paths() {
        return present.keySet();
    }

    void put(KnownFile file) {
        present.put(file.path(), file);
    }

    /** Forgets files that the task has moved or deleted. */
    void forget(Collection<Location> removed) {
        removed.forEach(present::remove);
        removed.forEach(pathsLoaded::remove);
    }

    /**
     * Finds the position of each file.
     *
     * @return the files of the input, and known files that were renamed to a name outside it
     */
    Set<FileLook> match(Set<Location> listed, List<FileLook> looks, Predicate<FileLook> mayBeCopied)
            throws IOException {
        Set<Location> paths = new LinkedHashSet<>(listed);
        paths.removeAll(pathsLoaded);
        pathsLoaded.addAll(paths);
        List<KnownFile> known = new ArrayList<>(present.values());
        known.addAll(missing);
        known.addAll(store.ofPaths(paths));
        boolean passesThrough = config.cleanup().isOn();
        if (passesThrough) {
            leaveOutRemoved(known, looks);
        }

        FileMatch match = new FileMatch(known, looks, contents);
        List<KnownFile> lost = match.missing().stream()
                .filter(one -> listed.contains(one.path()) || one.equals(present.get(one.path())))
                .toList();
        List<FileLook> beside = beside(lost, looks);
        match.matchRenamed(lost, beside);
        if (config.awaitsRows()) {
            match.matchEmptied(beside);
        }
        match.matchPaths();
        if (!passesThrough) {
            match.matchReplaced();
        }
        match.matchNames(mayBeCopied);

        present = new LinkedHashMap<>();
        match.matches().forEach((look, file) -> {
            if (!file.path().equals(look.path())) {
                LOG.info("file has moved and goes on: file={} earlier={}", look.path(), file.path());
            }
            present.put(look.path(), file.as(look));
        });
        Set<FileLook> found = new LinkedHashSet<>(match.matches().keySet());
        for (FileLook look : looks) {
            if (listed.contains(look.path())) {
                present.putIfAbsent(look.path(), KnownFile.unread(look.path(), look.id()));
                found.add(look);
            }
        }
        missing = match.missing();
        return found;
    }

    /** Warns of a folder that has new files in place of all that were read, as Spark leaves it when it overwrites a dataset. */
    void warnOfReplacedFiles() {
        Set<@Nullable Location> renewed = new HashSet<>();
        present.values().stream()
                .filter(file -> file.position() == null)
                .forEach(file -> renewed.add(file.path().parent()));
        present.values().stream()
                .filter(file -> file.position() != null)
                .forEach(file -> renewed.remove(file.path().parent()));
        missing.stream()
                .map(KnownFile::path)
                .filter(path -> renewed.contains(path.parent()))
                .findFirst()
                .ifPresent(path -> Code.INCOMPLETE_TARGET.warn(
                        "The files that were read in {} are gone, such as {}, and the rows of the new files are added to theirs;"
                                + " if the new files replace them, empty the target and read all again (in a run or copy, with --fresh)",
                        path.parent(),
                        path.name()));
    }

    /**
     * Leaves out files that have gone, except those that were read in part. Another file at their place is new, even if it has
     * the same rows.
     */
    private static void leaveOutRemoved(List<KnownFile> known, List<FileLook> looks) {
        Map<Location, FileLook> byPath = new LinkedHashMap<>();
        looks.forEach(look -> byPath.put(look.path(), look));
        Map<String, List<FileLook>> byInode =
                looks.stream().collect(Collectors.groupingBy(look -> look.id().inode()));
        known.removeIf(file -> {
            FileLook there = byPath.get(file.path());
            return (file.position() == null || file.isFinished())
                    && (there == null || !file.isStill(there))
                    && byInode.getOrDefault(file.id().inode(), List.of()).stream()
                            .noneMatch(file::isStill);
        });
    }

    /** Returns the other files in the folders of lost files. */
    private static List<FileLook> beside(List<KnownFile> lost, List<FileLook> looks) throws IOException {
        Set<Location> folders = new LinkedHashSet<>();
        lost.stream().map(one -> one.path().parent()).filter(Objects::nonNull).forEach(folders::add);
        Set<Location> paths = new LinkedHashSet<>();
        for (Location folder : folders) {
            for (Location child : folder.children()) {
                if (child.isFile()) {
                    paths.add(child);
                }
            }
        }
        looks.forEach(look -> paths.remove(look.path()));
        return looks(paths);
    }

    static List<FileLook> looks(Collection<Location> paths) throws IOException {
        List<FileLook> looks = new ArrayList<>();
        for (Location path : paths) {
            try {
                looks.add(path.look());
            } catch (NoSuchFileException e) {
                LOG.debug("gone since it was listed: file={}", path);
            }
        }
        return looks;
    }
}
