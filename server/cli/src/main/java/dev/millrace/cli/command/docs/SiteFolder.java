package dev.millrace.cli.command.docs;

import dev.millrace.server.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** Writes the manual's site into a folder that is new, empty, or has an earlier site. */
final class SiteFolder {

    private static final String MARKER = ".millrace-manual";

    private SiteFolder() {}

    static void write(Map<String, byte[]> site, Path folder) {
        try {
            if (Files.exists(folder) && !Files.exists(folder.resolve(MARKER)) && !isEmptyFolder(folder)) {
                throw new UserError(folder + " exists, and is no site of the manual: name a new folder with --out");
            }
            Files.writeString(
                    Files.createDirectories(folder).resolve(MARKER), "millrace docs may overwrite this folder.\n");
            for (Map.Entry<String, byte[]> file : site.entrySet()) {
                Path path = folder.resolve(file.getKey());
                Files.createDirectories(path.getParent());
                Files.write(path, file.getValue());
            }
        } catch (IOException e) {
            throw new UserError("can't write the manual to " + folder + ": name another folder with --out", e);
        }
    }

    private static boolean isEmptyFolder(Path path) throws IOException {
        if (!Files.isDirectory(path)) {
            return false;
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.findAny().isEmpty();
        }
    }
}
