package dev.millrace.connector.storage.store;

import java.nio.file.attribute.FileTime;

/** The name, size, modification time and id of a file at one moment. Any later write changes it. */
public record FileLook(Location path, long bytes, FileTime modified, FileId id) {}
