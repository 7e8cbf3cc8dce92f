package dev.millrace.connector.csv.source.file;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A shell pattern for files. {@code **} matches any number of folders, a name with a dot in front matches only a pattern
 * with one, and a part that is the exact name of a file or folder matches that one only.
 */
public final class Glob {

    private static final String CHARACTERS = "*?[{";
    private static final String ANY_FOLDERS = "**";

    /** One name in the pattern. Without a matcher it stands for itself. */
    private record Part(String text, @Nullable PathMatcher matcher) {

        static Part of(String text) {
            return new Part(text, isGlob(text) ? FileSystems.getDefault().getPathMatcher("glob:" + text) : null);
        }

        boolean matches(Path child) {
            Path name = child.getFileName();
            return matcher != null && matcher.matches(name) && (text.startsWith(".") || !isHidden(name));
        }
    }

    private final Path root;
    private final List<List<Part>> alternatives = new ArrayList<>();

    /**
     * Parses a pattern.
     *
     * @param pattern absolute and normalized
     * @throws java.util.regex.PatternSyntaxException when a part is invalid
     */
    public Glob(Path pattern) {
        Path existing = pattern.getRoot();
        int literal = 0;
        while (literal < pattern.getNameCount() && Files.exists(existing.resolve(pattern.getName(literal)))) {
            existing = existing.resolve(pattern.getName(literal));
            literal++;
        }
        this.root = existing;
        String rest = literal == pattern.getNameCount()
                ? ""
                : pattern.subpath(literal, pattern.getNameCount()).toString();
        for (String alternative : PathList.alternatives(rest)) {
            List<Part> parts = new ArrayList<>();
            for (Path name : Path.of(alternative)) {
                String text = name.toString();
                if (text.startsWith(ANY_FOLDERS) && !text.equals(ANY_FOLDERS)) {
                    // As in java.nio, **.csv matches files at any depth.
                    parts.add(Part.of(ANY_FOLDERS));
                    text = text.substring(1);
                }
                parts.add(Part.of(text));
            }
            alternatives.add(parts);
        }
    }

    public static boolean isGlob(String text) {
        return text.chars().anyMatch(c -> CHARACTERS.indexOf(c) >= 0);
    }

    public static boolean isHidden(Path name) {
        return name.toString().startsWith(".");
    }

    /** Returns the matching regular files, sorted by name. */
    public Set<Path> files() throws IOException {
        Set<Path> found = new TreeSet<>();
        for (List<Part> parts : alternatives) {
            collect(root, parts, found);
        }
        return found;
    }

    private static void collect(Path folder, List<Part> parts, Set<Path> found) throws IOException {
        if (parts.isEmpty()) {
            if (Files.isRegularFile(folder)) {
                found.add(folder);
            }
            return;
        }
        Part part = parts.get(0);
        List<Part> rest = parts.subList(1, parts.size());
        if (part.text().equals(ANY_FOLDERS)) {
            for (Path below : foldersBelow(folder)) {
                collect(below, rest.isEmpty() ? List.of(Part.of("*")) : rest, found);
            }
        } else if (part.matcher() == null || Files.exists(folder.resolve(part.text()))) {
            collect(folder.resolve(part.text()), rest, found);
        } else {
            for (Path child : children(folder)) {
                if (part.matches(child)) {
                    collect(child, rest, found);
                }
            }
        }
    }

    /** Returns the folder and all folders below it, without hidden ones and links to a folder above them. */
    private static List<Path> foldersBelow(Path folder) throws IOException {
        List<Path> folders = new ArrayList<>(List.of(folder));
        for (int i = 0; i < folders.size(); i++) {
            Path parent = folders.get(i);
            for (Path child : children(parent)) {
                if (Files.isDirectory(child)
                        && !isHidden(child.getFileName())
                        && !parent.toRealPath().startsWith(child.toRealPath())) {
                    folders.add(child);
                }
            }
        }
        return folders;
    }

    private static List<Path> children(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        } catch (NoSuchFileException e) {
            // Deleted since it was found.
            return List.of();
        }
    }
}
