package dev.millrace.connector.storage.source.file;

import dev.millrace.connector.storage.store.Location;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.PathMatcher;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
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

        boolean matches(Location child) {
            return matcher != null && child.nameMatches(matcher) && (text.startsWith(".") || !child.isHidden());
        }
    }

    private final Location root;
    private final List<List<Part>> alternatives = new ArrayList<>();

    /**
     * Parses a pattern.
     *
     * @param pattern absolute and normalized
     * @throws java.util.regex.PatternSyntaxException when a part is invalid
     */
    public Glob(Location pattern) throws IOException {
        Deque<String> names = new ArrayDeque<>();
        Location literal = pattern;
        for (Location parent = literal.parent(); parent != null; parent = literal.parent()) {
            names.addFirst(literal.name());
            literal = parent;
        }
        while (!names.isEmpty()
                && (!isGlob(names.getFirst())
                        || literal.resolve(names.getFirst()).exists())) {
            literal = literal.resolve(names.removeFirst());
        }
        this.root = literal;
        String rest = String.join("/", names);
        for (String alternative : PathList.alternatives(rest)) {
            List<Part> parts = new ArrayList<>();
            for (String name : alternative.split("/+")) {
                String text = name;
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

    /** Returns the folder before the first part with a wildcard. */
    public Location root() {
        return root;
    }

    /** Returns whether a part matches the folder, and begins with the same character as its name. */
    public boolean asksFor(Location folder) {
        return alternatives.stream()
                .flatMap(List::stream)
                .filter(part -> part.text().regionMatches(0, folder.name(), 0, 1))
                .anyMatch(part -> part.text().equals(folder.name()) || part.matches(folder));
    }

    /** Returns the matching regular files, sorted by name. */
    public Set<Location> files(ManagedTables tables) throws IOException {
        Set<Location> found = new TreeSet<>();
        for (List<Part> parts : alternatives) {
            collect(root, parts, tables, found);
        }
        return found;
    }

    private static void collect(Location folder, List<Part> parts, ManagedTables tables, Set<Location> found)
            throws IOException {
        if (parts.isEmpty()) {
            if (folder.isFile()) {
                found.add(folder);
            }
            return;
        }
        Part part = parts.get(0);
        List<Part> rest = parts.subList(1, parts.size());
        if (part.text().equals(ANY_FOLDERS)) {
            for (Location below : folder.foldersBelow()) {
                collect(below, rest.isEmpty() ? List.of(Part.of("*")) : rest, tables, found);
            }
        } else if (part.matcher() == null) {
            collect(folder.resolve(part.text()), rest, tables, found);
        } else {
            List<Location> children = tables.childrenOf(folder);
            boolean isName = children.stream().anyMatch(child -> child.name().equals(part.text()));
            for (Location child : children) {
                if (isName ? child.name().equals(part.text()) : part.matches(child)) {
                    collect(child, rest, tables, found);
                }
            }
        }
    }
}
