package dev.millrace.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** Reads Linux's figures about this process, from files with lines of {@code KEY: NUMBER [UNIT]}. */
public final class ProcFile {

    private ProcFile() {}

    /** Returns nothing on a system without the file or the key. */
    public static OptionalLong read(String file, String key) {
        try {
            for (String line : Files.readAllLines(Path.of("/proc/self", file), StandardCharsets.ISO_8859_1)) {
                if (line.startsWith(key) && line.startsWith(":", key.length())) {
                    return OptionalLong.of(Long.parseLong(
                            line.substring(key.length() + 1).strip().split(" ", 2)[0]));
                }
            }
            return OptionalLong.empty();
        } catch (IOException notLinux) {
            return OptionalLong.empty();
        }
    }
}
