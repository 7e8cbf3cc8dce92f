package dev.millrace.cli.plugin;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Downloads artifacts from Maven repositories. The module {@code resolver} implements it. */
public interface Resolver {

    /**
     * An artifact and where to look for it.
     *
     * @param repositories URLs or folders, each with an optional {@code ID::}, or {@code central}; empty for those of the settings
     * @param settings Maven's settings file; null for the user's own
     */
    record Request(
            Coordinates artifact,
            List<String> repositories,
            @Nullable Path settings) {}

    /**
     * Downloads an artifact and its runtime dependencies, and checks their checksums.
     *
     * @param folder an empty folder for the downloads
     * @param progress receives lines on any thread
     * @return the jars, the artifact's own first
     * @throws dev.millrace.server.UserError when a file is missing, or its checksum is missing or wrong
     */
    List<Path> download(Request request, Path folder, Consumer<String> progress);

    /** Returns only the artifact's own jar. It may be that in Maven's local repository, so the caller must check it. */
    Path jar(Request request, Path folder, Consumer<String> progress);
}
