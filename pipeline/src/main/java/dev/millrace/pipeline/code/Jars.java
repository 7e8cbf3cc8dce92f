package dev.millrace.pipeline.code;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes jars whose bytes depend on the names and contents of their files alone. Entries are sorted and have a fixed time. They are
 * not compressed, because the output of zlib differs between its implementations. Stateless.
 */
final class Jars {

    /** A month after the first time of the format. Java adds a field with the time zone to that first time. */
    private static final LocalDateTime TIME = LocalDateTime.of(1980, 2, 1, 0, 0);

    /** The contents of a file, which can be read several times. */
    interface Contents {
        InputStream open() throws IOException;
    }

    private Jars() {}

    /** @param files by their names, with slashes */
    static void write(Path jar, Map<String, Contents> files) throws IOException {
        SortedMap<String, Contents> entries = new TreeMap<>(files);
        for (String name : files.keySet()) { // Libraries that scan packages need the folders.
            for (int slash = name.indexOf('/'); slash >= 0; slash = name.indexOf('/', slash + 1)) {
                entries.put(name.substring(0, slash + 1), InputStream::nullInputStream);
            }
        }
        try (var out = new ZipOutputStream(new BufferedOutputStream(Files.newOutputStream(jar)))) {
            for (Map.Entry<String, Contents> entry : entries.entrySet()) {
                out.putNextEntry(header(entry.getKey(), entry.getValue()));
                try (InputStream in = entry.getValue().open()) {
                    in.transferTo(out);
                }
            }
        }
    }

    private static ZipEntry header(String name, Contents contents) throws IOException {
        var entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setTimeLocal(TIME);
        try (var in = new CheckedInputStream(contents.open(), new CRC32())) {
            entry.setSize(in.transferTo(OutputStream.nullOutputStream()));
            entry.setCrc(in.getChecksum().getValue());
        }
        return entry;
    }
}
