package dev.millrace.connector.storage.source.offset;

import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.FolderFields;
import dev.millrace.connector.storage.store.Location;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides which files have been read before, under any name. Changes nothing; reads files only through {@link Contents}.
 *
 * <p>A path does not identify a file: users move folders, and log rotation renames files that are being read. The first rule
 * that applies decides:
 * <ol>
 * <li>Same inode and creation time, and the file still begins with the bytes that were read: the file stayed, or was renamed,
 *     perhaps to a name outside the input.
 * <li>With {@code follow}, a copy of a file that was emptied in place (logrotate's {@code copytruncate}): the copy holds the rows
 *     that are still to be read, and the emptied file is new.
 * <li>Same path, when no file matched so far: some programs write a new file for each change. Opening it checks the
 *     beginning, and {@code file.changed} decides what happens when it differs. In a folder that files pass through, a file
 *     that begins differently is new.
 * <li>At the start only, same name in another folder, when the earlier file is gone from the input and the new one begins with
 *     every row that was read: the folder was copied. Another partition, such as {@code day=2} after {@code day=1}, is no copy.
 * </ol>
 * All other files are new, also a copy beside its original. Source offsets hold the names, inodes and fingerprints, see
 * {@link KnownFiles}.
 */
public final class FileMatch {

    /** Comparisons that need the files' contents. */
    public interface Contents {

        /** Returns whether the file has the rows of the known one: it begins alike, and is as long as the part that was read. */
        boolean continues(FileLook file, KnownFile known);

        /** Returns whether the file begins with all rows that were read of the known one. Reads that far. */
        boolean repeats(FileLook file, KnownFile known);
    }

    private final Contents contents;
    private final Map<Location, FileLook> files = new LinkedHashMap<>();
    private final Map<String, List<FileLook>> filesByInode;
    private final Map<FileLook, KnownFile> matches = new LinkedHashMap<>();
    private final List<KnownFile> missing;

    /** Finds files that stayed, and files that were renamed within the input. */
    public FileMatch(Collection<KnownFile> known, Collection<FileLook> files, Contents contents) {
        this.contents = contents;
        this.missing = new ArrayList<>(known);
        this.filesByInode = byInode(files);
        files.forEach(file -> this.files.put(file.path(), file));
        matchEach(this::withSameId, contents::continues);
    }

    /** Returns the known files that no rule has found. */
    public List<KnownFile> missing() {
        return missing;
    }

    /** Returns the files found so far, each with its reading position. */
    public Map<FileLook, KnownFile> matches() {
        return matches;
    }

    /** Finds files that were renamed to a name outside the input. */
    public void matchRenamed(Collection<KnownFile> lost, Collection<FileLook> beside) {
        Map<String, List<FileLook>> inodes = byInode(beside);
        matchEach(one -> lost.contains(one) ? withSameId(one, inodes) : null, contents::continues);
    }

    /** Finds the copies of files that were copied and then emptied. */
    public void matchEmptied(Collection<FileLook> beside) {
        List<FileLook> copies = new ArrayList<>(files.values());
        copies.addAll(beside);
        matchEach(
                one -> {
                    FileLook emptied = withSameId(one);
                    return emptied == null
                            ? null
                            : copies.stream()
                                    .filter(copy -> !copy.id().isSameFile(emptied.id()) && !matches.containsKey(copy))
                                    .filter(copy -> contents.repeats(copy, one))
                                    .findFirst()
                                    .orElse(null);
                },
                (copy, one) -> true);
    }

    /** Finds files that were written again at their path, and begin as before. */
    public void matchPaths() {
        matchEach(one -> files.get(one.path()), contents::continues);
    }

    /** Finds files that were replaced at their path. */
    public void matchReplaced() {
        matchEach(one -> files.get(one.path()), (file, one) -> true);
    }

    /** Finds files whose folder was copied. */
    public void matchNames(Predicate<FileLook> wanted) {
        for (FileLook file : files.values()) {
            if (!matches.containsKey(file) && wanted.test(file)) {
                missing.stream()
                        .filter(one ->
                                Objects.equals(one.path().name(), file.path().name()))
                        .filter(one -> !FolderFields.differ(one.path(), file.path()))
                        // Folders may contain files of the same names, so more of the path is compared.
                        .sorted(Comparator.comparingInt(one -> -commonEnd(one.path(), file.path())))
                        .filter(one -> contents.repeats(file, one))
                        .findFirst()
                        .ifPresent(one -> {
                            matches.put(file, one);
                            missing.remove(one);
                        });
            }
        }
    }

    private void matchEach(
            Function<KnownFile, @Nullable FileLook> candidate, BiPredicate<FileLook, KnownFile> condition) {
        missing.removeIf(one -> {
            FileLook file = candidate.apply(one);
            if (file == null || matches.containsKey(file) || !condition.test(file, one)) {
                return false;
            }
            matches.put(file, one);
            return true;
        });
    }

    private @Nullable FileLook withSameId(KnownFile one) {
        // A file may have several names, and is read under each.
        FileLook there = files.get(one.path());
        return there != null && there.id().isSameFile(one.id()) ? there : withSameId(one, filesByInode);
    }

    private static @Nullable FileLook withSameId(KnownFile one, Map<String, List<FileLook>> byInode) {
        return byInode.getOrDefault(one.id().inode(), List.of()).stream()
                .filter(file -> file.id().isSameFile(one.id()))
                .findFirst()
                .orElse(null);
    }

    private static Map<String, List<FileLook>> byInode(Collection<FileLook> files) {
        return files.stream().collect(Collectors.groupingBy(file -> file.id().inode()));
    }

    /** Returns the number of equal names at the end of both paths. */
    private static int commonEnd(@Nullable Location one, @Nullable Location other) {
        return one == null || other == null || !one.name().equals(other.name())
                ? 0
                : 1 + commonEnd(one.parent(), other.parent());
    }
}
