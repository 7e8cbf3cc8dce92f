package dev.millrace.connector.storage.source.offset;

import dev.millrace.connector.storage.source.config.FileRanges;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.rows.contract.problem.Code;
import dev.millrace.rows.contract.problem.Term;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/**
 * Loads the stored offsets of all files, and names the source partitions of new files.
 *
 * <p>Connect returns a stored offset only for a partition that the caller can name, so a partition named after a path would be
 * lost when the file moves. Partitions are therefore numbered, {@code {"file": "#0"}} and up, and the offset holds the path;
 * counting finds them all. Partitions of format 1 are named after paths: they are looked up for the paths of the input, and a
 * file keeps the partition it has. Tasks that share a file have a partition each, and see only their own.
 */
public final class KnownFiles {

    private static final String NUMBERED = "#";

    /** Numbers are missing when an offset was removed, or when a transform dropped all records of a file. */
    private static final int GAP_MAX = 1000;

    private final OffsetStorageReader offsets;
    private final Function<String, Location> locations;
    private final int taskIndex;
    private final int taskCount;
    private final FileRanges ranges;
    private final Map<Location, Set<SharedFile>> shared = new HashMap<>();
    private long numberMax = -1;

    public KnownFiles(
            OffsetStorageReader offsets,
            Function<String, Location> locations,
            int taskIndex,
            int taskCount,
            FileRanges ranges) {
        this.ranges = ranges;
        this.offsets = offsets;
        this.locations = locations;
        this.taskIndex = taskIndex;
        this.taskCount = taskCount;
    }

    /** Returns the files of all numbered partitions, the latest first. */
    public List<KnownFile> numbered() {
        List<KnownFile> all = new ArrayList<>();
        List<KnownFile> block;
        long from = 0;
        do {
            Map<String, String> names = new HashMap<>();
            for (long number = from; number < from + GAP_MAX; number++) {
                names.put(NUMBERED + number, "");
            }
            block = load(names);
            all.addAll(block);
            from += GAP_MAX;
        } while (!block.isEmpty());
        all.sort((one, other) -> Long.compare(number(other), number(one)));
        if (!all.isEmpty()) {
            numberMax = number(all.get(0));
        }
        Set<Location> paths = new HashSet<>();
        // A path means only the file that was read there last.
        all.replaceAll(one -> paths.add(one.path()) ? one : one.withoutPath(locations.apply("")));
        return all;
    }

    /** Returns the files whose partitions are named after these paths. */
    public List<KnownFile> ofPaths(Collection<Location> paths) {
        Map<String, String> names = new HashMap<>();
        paths.forEach(path -> names.put(path.toString(), path.toString()));
        return load(names);
    }

    /** Returns a shared file as the loaded offsets of all tasks describe it. */
    public Set<SharedFile> shared(Location path) {
        return shared.getOrDefault(path, Set.of());
    }

    /** Returns a name for the partition of a new file. Tasks that run side by side never choose the same one. */
    public String newName() {
        do {
            numberMax++;
        } while (numberMax % taskCount != taskIndex);
        return NUMBERED + numberMax;
    }

    /** Returns the number of the file's partition, higher for files that were begun later; -1 when it has none. */
    static long number(KnownFile file) {
        return file.name().startsWith(NUMBERED) ? Long.parseLong(file.name().substring(NUMBERED.length())) : -1;
    }

    private List<KnownFile> load(Map<String, String> names) {
        List<KnownFile> found = new ArrayList<>();
        Map<Map<String, String>, Map<String, Object>> stored = offsets.offsets(
                names.keySet().stream().map(FilePosition::partition).toList());
        names.forEach((name, path) -> {
            Map<String, Object> offset = stored.get(FilePosition.partition(name));
            if (offset != null) {
                KnownFile file = known(name, path, offset);
                SharedFile begun = SharedFile.ofOffset(offset);
                requireSameRanges(file, begun == null ? 1 : begun.readers());
                if (begun != null) {
                    shared.computeIfAbsent(file.path(), first -> new HashSet<>())
                            .add(begun);
                }
                if (ranges.has(number(file))) {
                    found.add(file);
                }
            }
        });
        return found;
    }

    /** With other ranges, a position would leave out some rows and repeat others. */
    private void requireSameRanges(KnownFile file, int readers) {
        if (readers != ranges.taskCount()) {
            throw Code.STALE_OFFSETS.error(
                    "{} was begun by {}{}, and can't be continued by {}: restore {}, or {start-again}",
                    file.path(),
                    readers,
                    readers == 1 ? " task" : " tasks",
                    ranges.taskCount(),
                    Term.of(Term.Kind.KEY, "the parallelism", "parallelism"));
        }
    }

    private KnownFile known(String name, String path, Map<String, Object> offset) {
        try {
            return KnownFile.ofOffset(name, path, offset, locations);
        } catch (IllegalArgumentException e) {
            throw Code.STALE_OFFSETS
                    .of("{}: {}; {start-again} to read it from its beginning", name, e.getMessage())
                    .toException(e);
        }
    }
}
