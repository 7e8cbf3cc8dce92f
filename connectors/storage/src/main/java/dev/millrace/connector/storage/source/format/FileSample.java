package dev.millrace.connector.storage.source.format;

import dev.millrace.connector.storage.store.Location;
import java.util.List;
import java.util.stream.LongStream;

/** Chooses the files that a source opens for their columns, before its first row. A task's stop waits for that look. */
public final class FileSample {
    private static final int LOCAL_FILES_MAX = 5000;

    /** Each takes a few requests. */
    private static final int REMOTE_FILES_MAX = 100;

    private FileSample() {}

    /** Returns all files, or of too many the first, the last and others at equal distances. */
    public static List<Location> of(List<Location> files) {
        int countMax = files.stream().anyMatch(Location::isRemote) ? REMOTE_FILES_MAX : LOCAL_FILES_MAX;
        return files.size() <= countMax
                ? files
                : LongStream.range(0, countMax)
                        .mapToObj(i -> files.get((int) (i * (files.size() - 1) / (countMax - 1))))
                        .toList();
    }
}
