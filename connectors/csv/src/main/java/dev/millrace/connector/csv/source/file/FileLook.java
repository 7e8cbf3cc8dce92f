package dev.millrace.connector.csv.source.file;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;

/** The name, size, modification time and id of a file at one moment. Any later write changes it. */
public record FileLook(Path path, long bytes, FileTime modified, FileId id) {

    public static FileLook at(Path path) throws IOException {
        BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
        return new FileLook(path, attributes.size(), attributes.lastModifiedTime(), FileId.of(path, attributes));
    }
}
