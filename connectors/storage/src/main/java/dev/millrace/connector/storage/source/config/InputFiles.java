package dev.millrace.connector.storage.source.config;

import dev.millrace.connector.storage.Stores;
import dev.millrace.connector.storage.source.file.Glob;
import dev.millrace.connector.storage.source.file.ManagedTables;
import dev.millrace.connector.storage.source.file.PathList;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.StoreException;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the files of {@code input.path}. All paths are absolute and normalized, because they identify files in stored
 * offsets. An unavailable store causes an {@link UncheckedIOException}.
 */
public final class InputFiles {

    /** These never have rows to read, so leaving them out needs no warning. */
    private static final Set<String> WORK_FOLDERS = Set.of("_temporary", "_delta_log", "_spark_metadata");

    private final List<String> entries;
    private final Pattern nameInFolder;

    private final SourceConfig config;
    private final InstantSource clock;
    private final ManagedTables tables;
    private final Set<String> namesLeftOut = new HashSet<>(WORK_FOLDERS);
    private final Set<Location> seenFolders = new TreeSet<>();

    /** Creates the search for all files of the settings that are old enough, and were not moved away by the connector. */
    public InputFiles(SourceConfig config, InstantSource clock) {
        this.config = config;
        this.clock = clock;
        this.tables = new ManagedTables(config.excludedFolders());
        this.namesLeftOut.addAll(config.excludedFolders());
        this.entries = PathList.entries(config.inputPath(), this::mayExist);
        this.nameInFolder = config.inputFilePattern();
        requireOutside(config.cleanup().folders());
    }

    private void requireOutside(List<Location> folders) {
        for (String entry : entries) {
            if (folders.stream()
                    .anyMatch(folder -> folder.isRemote() != path(entry).isRemote())) {
                throw SettingException.of(
                        FileSettings.INPUT_PATH,
                        "files are not moved between a disk and a bucket; choose another {finished.path} or {error.path}");
            }
            if (folders.stream().anyMatch(path(entry)::startsWith)) {
                throw SettingException.of(
                        FileSettings.INPUT_PATH,
                        "{} is in a folder that files are moved to; choose another {finished.path} or {error.path}",
                        path(entry));
            }
        }
    }

    /**
     * Returns the files sorted by name, each once.
     *
     * @throws SettingException when an entry matches nothing, or a file that can't be read
     */
    public List<Location> list() {
        TreeSet<Location> files = new TreeSet<>();
        for (String entry : entries) {
            Collection<Location> found = list(entry);
            if (found.isEmpty() && !config.cleanup().isOn()) {
                throw new SettingException(FileSettings.INPUT_PATH, nothingIn(entry));
            }
            files.addAll(found);
        }
        for (Location file : files) {
            if (!file.isReadable()) {
                throw new SettingException(FileSettings.INPUT_PATH, "may not read " + file + "; check its permissions");
            }
        }
        return List.copyOf(files);
    }

    /** Returns the existing files. Entries may match nothing. */
    public List<Location> listPresent() {
        TreeSet<Location> files = new TreeSet<>();
        entries.forEach(entry -> files.addAll(list(entry)));
        return List.copyOf(files);
    }

    /** Returns an input folder on a disk that an earlier call has seen, and that is gone. Files may come and go. */
    public Optional<Location> lostFolder() throws IOException {
        for (String entry : entries) {
            Location path = path(entry);
            if (!path.isRemote()) {
                Stream.of(path, Glob.isGlob(entry) && !mayExist(entry) ? new Glob(path).root() : path.parent())
                        .filter(folder -> folder != null && isFolder(folder))
                        .findFirst()
                        .ifPresent(seenFolders::add);
            }
        }
        return seenFolders.stream().filter(folder -> !isFolder(folder)).findFirst();
    }

    private Collection<Location> list(String entry) {
        List<Location> wanted = new ArrayList<>();
        try {
            for (Location file : find(entry)) {
                if (isWanted(file)) {
                    wanted.add(file);
                }
            }
        } catch (IOException e) {
            throw unreadable(path(entry), e);
        }
        for (Location file : wanted) {
            // A name that has no text form can't be passed to a task or found in stored offsets.
            if (!path(file.toString()).equals(file)) {
                throw Stores.unmappable(FileSettings.INPUT_PATH, file.toString());
            }
        }
        return wanted;
    }

    private Collection<Location> find(String entry) throws IOException {
        Location path = path(entry);
        if (path.isFolder()) {
            return withRows(folder(path), path, folder -> false);
        }
        if (path.exists()) {
            return List.of(path);
        }
        return Glob.isGlob(entry) ? glob(path) : List.of();
    }

    private List<Location> folder(Location top) throws IOException {
        List<Location> files = new ArrayList<>();
        for (Location folder : config.walksRecursively() ? top.foldersBelow() : withFieldFolders(top)) {
            if (isExcluded(folder, top)) {
                continue;
            }
            for (Location child : tables.childrenOf(folder)) {
                if (isInput(child) && child.isFile()) {
                    files.add(child);
                }
            }
        }
        return files;
    }

    /** Folders such as {@code day=2026-03-01} are parts of one table. */
    private List<Location> withFieldFolders(Location top) throws IOException {
        List<Location> folders = new ArrayList<>(List.of(top));
        for (int i = 0; config.hasFolderFields().orElse(false) && i < folders.size(); i++) {
            for (Location child : folders.get(i).children()) {
                if (child.name().indexOf('=') > 0 && !child.isHidden() && child.isFolder()) {
                    folders.add(child);
                }
            }
        }
        return folders;
    }

    /** Leaves out the files that Hive, Spark and pyarrow don't count as rows, and refuses those that only a log can judge. */
    private List<Location> withRows(Collection<Location> found, Location top, Predicate<Location> isAskedFor)
            throws IOException {
        List<Location> files = found.stream()
                .filter(file -> !isInWorkFolder(file, top, isAskedFor))
                .toList();
        tables.requireNoneHas(files, FileSettings.WALK_EXCLUDE);
        return files;
    }

    private boolean isInWorkFolder(Location entry, Location top, Predicate<Location> isAskedFor) {
        Location folder = entry.parent();
        if (folder == null || folder.equals(top) || entry.equals(top)) {
            return false;
        }
        if (isInWorkFolder(folder, top, isAskedFor)) {
            return true;
        }
        if (!folder.name().startsWith("_") || folder.name().contains("=") || isAskedFor.test(folder)) {
            return false;
        }
        if (namesLeftOut.add(folder.name())
                && entries.stream().noneMatch(other -> path(other).startsWith(folder))) {
            Code.LEFT_OUT.warn(
                    "The files in {} are left out, as its name begins with _; to read them, add it to {input.path}",
                    folder);
        }
        return true;
    }

    private boolean isExcluded(@Nullable Location folder, Location top) {
        return folder != null
                && !folder.equals(top)
                && (config.excludedFolders().contains(folder.name()) || isExcluded(folder.parent(), top));
    }

    private boolean isWanted(Location file) throws IOException {
        String flag = config.processingExtension();
        long minimumAgeMs = config.fileMinimumAgeMs();
        return config.cleanup().folders().stream().noneMatch(file::startsWith)
                && (flag.isEmpty() || !file.name().endsWith(flag))
                && (minimumAgeMs == 0 || isModifiedBefore(file, clock.millis() - minimumAgeMs));
    }

    /**
     * Returns whether a file is input. Systems create files such as {@code ._a.csv}, so a name with a dot in front needs a
     * pattern with one.
     */
    private boolean isInput(Location file) {

        return nameInFolder.matcher(file.name()).matches()
                && (!file.isHidden() || nameInFolder.pattern().startsWith("\\."));
    }

    private Collection<Location> glob(Location pattern) throws IOException {
        try {
            Glob glob = new Glob(pattern);
            return withRows(glob.files(tables), glob.root(), glob::asksFor);
        } catch (PatternSyntaxException e) {
            throw new SettingException(FileSettings.INPUT_PATH, "'" + pattern + "' is no glob: " + e.getDescription());
        } catch (InvalidPathException e) {
            throw Stores.unmappable(FileSettings.INPUT_PATH, e.getInput());
        }
    }

    private Problem nothingIn(String entry) {
        Location path = path(entry);
        if (isFolder(path)) {
            return Code.MISSING_TABLE.of(
                    "no file in {} has a name that {input.file.pattern={}} matches; name the files, or change that setting;"
                            + " files of another format need their own source (type, or --from-type)",
                    path,
                    nameInFolder);
        }
        if (Glob.isGlob(entry)) {
            return Code.MISSING_TABLE.of("no file matches {}; check the pattern", path);
        }
        return Code.MISSING_TABLE.of(
                "no such file or folder: {}; check the path{}",
                path,
                entries.size() > 1 ? "; a comma that is part of a name is written \\," : "");
    }

    private static boolean isModifiedBefore(Location file, long timeMs) throws IOException {
        try {
            return file.look().modified().toMillis() <= timeMs;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private Location path(String text) {
        return config.stores().locate(FileSettings.INPUT_PATH, text);
    }

    private boolean mayExist(String entry) {
        Location path = path(entry);
        try {
            return path.isRemote() || path.exists();
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static boolean isFolder(Location path) {
        try {
            return path.isFolder();
        } catch (IOException e) {
            throw unreadable(path, e);
        }
    }

    private static RuntimeException unreadable(Location path, IOException e) {
        return e instanceof UnavailableException
                ? new UncheckedIOException(e)
                : new SettingException(
                        FileSettings.INPUT_PATH, e instanceof StoreException ? e : "can't list " + path + ": " + e);
    }
}
