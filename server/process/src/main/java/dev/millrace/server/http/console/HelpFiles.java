package dev.millrace.server.http.console;

import dev.millrace.console.web.WebFile;
import dev.millrace.manual.Manual;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Builds the manual's site at the first request for it, and keeps its files. Thread-safe. */
final class HelpFiles {

    private final Map<String, WebFile> files = new HashMap<>();

    /** @param path relative to the site; a folder stands for its index */
    synchronized Optional<WebFile> find(String path) {
        Manual manual = Manual.ofProcess();
        if (files.isEmpty() && Files.exists(manual.index())) {
            manual.site().forEach((name, content) -> files.put(name, WebFile.of(name, content)));
        }
        return Optional.ofNullable(files.get(path.isEmpty() || path.endsWith("/") ? path + "index.html" : path));
    }
}
