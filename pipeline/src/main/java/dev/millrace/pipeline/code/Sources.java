package dev.millrace.pipeline.code;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The Java files of a job.
 *
 * @param roots the files that are compiled in any case
 * @param neighbours the files that are compiled if the others use them
 */
record Sources(List<SourceFile> roots, List<SourceFile> neighbours) {

    /** The usual names and folder of tests, which need libraries that the program lacks. */
    private static final Pattern TEST = Pattern.compile("(Tests?|[a-z0-9]IT)\\.java$|^(src/)?test/");

    /** Returns the sources of a Java file or a folder. Those of another file, or of a folder without Java files, are empty. */
    static Sources of(Path source) throws IOException {
        if (Files.isDirectory(source)) {
            return ofFolder(source);
        }
        return Folders.name(source).endsWith(SourceFile.SUFFIX)
                ? ofFile(Folders.absolute(source))
                : new Sources(List.of(), List.of());
    }

    private static Sources ofFolder(Path folder) throws IOException {
        List<SourceFile> roots = new ArrayList<>();
        List<SourceFile> tests = new ArrayList<>();
        Folders.files(folder).forEach((name, file) -> {
            if (name.endsWith(SourceFile.SUFFIX) && !Folders.name(file).equals("module-info.java")) {
                (TEST.matcher(name).find() ? tests : roots).add(SourceFile.read(file));
            }
        });
        return new Sources(roots, tests);
    }

    /**
     * A class can be used only by its name and that of its package. The search therefore reads only the files and folders whose
     * names occur in the files found so far, and is quick in a folder with much else.
     */
    private static Sources ofFile(Path file) throws IOException {
        SourceFile root = SourceFile.read(file);
        Path folder = Objects.requireNonNull(file.getParent());
        Map<Path, SourceFile> found = new LinkedHashMap<>(Map.of(file, root));
        Set<String> words = root.words().collect(Collectors.toCollection(HashSet::new));
        int before;
        do {
            before = found.size();
            search(packageRoot(folder, root.packageName()), words, found);
        } while (found.size() > before);
        found.remove(file);
        return new Sources(List.of(root), List.copyOf(found.values()));
    }

    private static void search(Path folder, Set<String> words, Map<Path, SourceFile> found) throws IOException {
        for (Path child : Files.isReadable(folder) ? Folders.children(folder) : List.<Path>of()) {
            String name = Folders.name(child);
            if (words.contains(name) && Files.isDirectory(child)) {
                search(child, words, found);
            } else if (name.endsWith(SourceFile.SUFFIX)
                    && words.contains(SourceFile.simpleName(child))
                    && !found.containsKey(child)) {
                SourceFile neighbour = SourceFile.read(child);
                found.put(child, neighbour);
                neighbour.words().forEach(words::add);
            }
        }
    }

    /** Returns {@code src} for the package {@code shop} in {@code src/shop}, and the folder itself if it has another name. */
    private static Path packageRoot(Path folder, String packageName) {
        Path root = folder;
        String[] names = packageName.split("\\.", -1);
        for (int i = names.length - 1; i >= 0; i--) {
            Path parent = root.getParent();
            if (parent == null || !Folders.name(root).equals(names[i])) {
                return folder;
            }
            root = parent;
        }
        return root;
    }

    boolean isEmpty() {
        return roots.isEmpty();
    }

    /** Returns texts that change with any input of the compiler. */
    List<String> fingerprints() {
        return Stream.concat(
                        Stream.of(Integer.toString(roots.size())),
                        Stream.concat(roots.stream(), neighbours.stream())
                                .flatMap(file -> Stream.of(
                                        Folders.name(file.path()), file.failure() == null ? "+" + file.text() : "-")))
                .toList();
    }
}
