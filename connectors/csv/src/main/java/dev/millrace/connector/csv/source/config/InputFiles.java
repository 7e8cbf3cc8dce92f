package dev.millrace.connector.csv.source.config;

import dev.millrace.connector.csv.source.file.Glob;
import dev.millrace.connector.csv.source.file.PathList;
import dev.millrace.connector.values.SettingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/**
 * Finds the files of {@code input.path}. All paths are absolute and normalized, because they identify files in stored
 * offsets.
 */
public final class InputFiles {

    private final List<String> entries;
    private final Pattern nameInFolder;
    private final boolean walksRecursively;
    private final boolean mayBeEmpty;
    private final Predicate<Path> isWanted;

    public InputFiles(String inputPath, Pattern nameInFolder) {
        this(inputPath, nameInFolder, false, false, file -> true);
    }

    /**
     * Creates the search.
     *
     * @param inputPath the unparsed setting
     * @param walksRecursively whether a folder stands for the folders below it, too
     * @param mayBeEmpty whether {@link #list} accepts that there are no files
     * @param isWanted whether a file is input at this moment
     */
    private InputFiles(
            String inputPath,
            Pattern nameInFolder,
            boolean walksRecursively,
            boolean mayBeEmpty,
            Predicate<Path> isWanted) {
        this.entries = PathList.entries(inputPath, InputFiles::exists);
        this.nameInFolder = nameInFolder;
        this.walksRecursively = walksRecursively;
        this.mayBeEmpty = mayBeEmpty;
        this.isWanted = isWanted;
    }

    /** Creates the search for all files of the settings that are old enough, and were not moved away by the connector. */
    public static InputFiles of(CsvSourceConfig config, InstantSource clock) {
        List<Path> emptied = config.cleanup().folders();
        String flag = config.processingExtension();
        long minimumAgeMs = config.fileMinimumAgeMs();
        InputFiles input = new InputFiles(
                config.inputPath(),
                config.inputFilePattern(),
                config.walksRecursively(),
                config.cleanup().isOn(),
                file -> emptied.stream().noneMatch(file::startsWith)
                        && (flag.isEmpty() || !file.toString().endsWith(flag))
                        && (minimumAgeMs == 0 || isModifiedBefore(file, clock.millis() - minimumAgeMs)));
        input.requireOutside(emptied);
        return input;
    }

    private void requireOutside(List<Path> folders) {
        for (String entry : entries) {
            if (folders.stream().anyMatch(path(entry)::startsWith)) {
                throw new SettingException(
                        Settings.INPUT_PATH,
                        path(entry) + " is in a folder that files are moved to; choose another "
                                + FileSettings.FINISHED_PATH + " or " + FileSettings.ERROR_PATH);
            }
        }
    }

    /**
     * Returns the files sorted by name, each once.
     *
     * @throws SettingException when an entry matches nothing, or a file that can't be read
     */
    public List<Path> list() {
        TreeSet<Path> files = new TreeSet<>();
        for (String entry : entries) {
            Collection<Path> found = list(entry);
            if (found.isEmpty() && !mayBeEmpty) {
                throw new SettingException(Settings.INPUT_PATH, nothingIn(entry));
            }
            files.addAll(found);
        }
        for (Path file : files) {
            if (!Files.isReadable(file)) {
                throw new SettingException(Settings.INPUT_PATH, "may not read " + file + "; check its permissions");
            }
        }
        return List.copyOf(files);
    }

    /** Returns the existing files. Entries may match nothing. */
    public List<Path> listPresent() {
        TreeSet<Path> files = new TreeSet<>();
        entries.forEach(entry -> files.addAll(list(entry)));
        return List.copyOf(files);
    }

    private Collection<Path> list(String entry) {
        Path path = path(entry);
        Collection<Path> found;
        if (Files.isDirectory(path)) {
            found = folder(path);
        } else if (Files.exists(path)) {
            found = List.of(path);
        } else {
            found = Glob.isGlob(entry) ? glob(path) : List.of();
        }
        found = found.stream().filter(isWanted).toList();
        for (Path file : found) {
            // A name that has no text form can't be passed to a task or found in stored offsets.
            if (!path(file.toString()).equals(file)) {
                throw unmappable(Settings.INPUT_PATH, file.toString());
            }
        }
        return found;
    }

    private List<Path> folder(Path folder) {
        if (walksRecursively) {
            return glob(folder.resolve("**")).stream().filter(this::isInput).toList();
        }
        try (Stream<Path> children = Files.list(folder)) {
            return children.filter(this::isInput).filter(Files::isRegularFile).toList();
        } catch (IOException e) {
            throw unreadable(folder, e);
        }
    }

    /**
     * Returns whether a file is input. Systems create files such as {@code ._a.csv}, so a name with a dot in front needs a
     * pattern with one.
     */
    private boolean isInput(Path file) {
        Path name = file.getFileName();
        return nameInFolder.matcher(name.toString()).matches()
                && (!Glob.isHidden(name) || nameInFolder.pattern().startsWith("\\."));
    }

    private static Collection<Path> glob(Path pattern) {
        try {
            return new Glob(pattern).files();
        } catch (PatternSyntaxException e) {
            throw new SettingException(Settings.INPUT_PATH, "'" + pattern + "' is no glob: " + e.getDescription());
        } catch (IOException e) {
            throw unreadable(pattern, e);
        } catch (UncheckedIOException e) {
            throw unreadable(pattern, new IOException(e));
        }
    }

    private String nothingIn(String entry) {
        Path path = path(entry);
        if (Files.isDirectory(path)) {
            return "no file in " + path + " has a name that input.file.pattern=" + nameInFolder
                    + " matches; name the files, or change that setting";
        }
        if (Glob.isGlob(entry)) {
            return "no file matches " + path + "; check the pattern";
        }
        return "no such file or folder: " + path + "; check the path"
                + (entries.size() > 1 ? "; a comma that is part of a name is written \\," : "");
    }

    private static boolean isModifiedBefore(Path file, long timeMs) {
        try {
            return Files.getLastModifiedTime(file).toMillis() <= timeMs;
        } catch (IOException e) {
            // It is gone, or will be looked at again.
            return false;
        }
    }

    private static Path path(String text) {
        return path(Settings.INPUT_PATH, text);
    }

    /** Returns the absolute path in a setting. */
    static Path path(String setting, String text) {
        try {
            return Path.of(text).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw unmappable(setting, text);
        }
    }

    private static SettingException unmappable(String setting, String name) {
        return new SettingException(
                setting,
                "the file name '" + name + "' has characters that are not in the system's charset "
                        + System.getProperty("sun.jnu.encoding")
                        + "; set LC_ALL=C.UTF-8 in the environment of the program, or rename the file");
    }

    private static boolean exists(String entry) {
        return Files.exists(path(entry));
    }

    private static SettingException unreadable(Path path, IOException e) {
        return new SettingException(Settings.INPUT_PATH, "can't list " + path + ": " + e);
    }
}
