package dev.millrace.pipeline.code;

import java.io.File;
import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists folders in an order that is the same on all machines. Stateless. */
final class Folders {

    private Folders() {}

    /** Returns the files below a folder by their relative names, without hidden files and folders. Follows links. */
    static SortedMap<String, Path> files(Path folder) throws IOException {
        SortedMap<String, Path> files = new TreeMap<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path child, BasicFileAttributes attributes) {
                return child.equals(folder) || !isHidden(child)
                        ? FileVisitResult.CONTINUE
                        : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile() && !isHidden(file)) {
                    files.put(relative(folder, file), file);
                }
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                if (failure instanceof FileSystemLoopException
                        || failure instanceof NoSuchFileException
                        || isHidden(file)) {
                    return FileVisitResult.CONTINUE;
                }
                throw failure;
            }
        });
        return files;
    }

    /** Returns the files and folders in a folder. */
    static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.filter(child -> !isHidden(child))
                    .sorted(Comparator.comparing(Folders::name))
                    .toList();
        }
    }

    /** Returns the path from a folder to a file, with slashes. */
    static String relative(Path folder, Path file) {
        return absolute(folder).relativize(absolute(file)).toString().replace(File.separatorChar, '/');
    }

    /** Returns whether a path is a folder or lies below it. */
    static boolean contains(Path folder, Path path) {
        return absolute(path).startsWith(absolute(folder));
    }

    static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    static String name(Path path) {
        return String.valueOf(path.getFileName());
    }

    private static boolean isHidden(Path path) {
        return name(path).startsWith(".");
    }
}
