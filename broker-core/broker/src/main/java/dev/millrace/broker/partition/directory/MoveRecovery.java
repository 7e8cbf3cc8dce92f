package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.partition.directory.LogDirectories.Place;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers moves between log directories that a stop of the broker interrupted. Finds future replicas, and markers that
 * say that one was about to replace the current replica. A move is complete exactly when its future replica has the
 * partition's own name; the marker then tells which of the two directories is obsolete. Blocks on the disks.
 */
final class MoveRecovery {

    private static final Logger LOG = LoggerFactory.getLogger(MoveRecovery.class);

    private final Map<String, List<Place>> futureReplicas = new LinkedHashMap<>();
    private final List<Place> markers = new ArrayList<>();

    /** Registers a directory entry. Returns whether it belongs to a move. */
    boolean found(Disk disk, Disk.Entry entry) {
        if (entry.directory() && DirectoryNames.isFuture(entry.name())) {
            futureReplicas
                    .computeIfAbsent(DirectoryNames.owner(entry.name()), owner -> new ArrayList<>())
                    .add(new Place(disk, entry.name()));
            return true;
        }
        if (!entry.directory() && DirectoryNames.isMovingMarker(entry.name())) {
            markers.add(new Place(disk, entry.name()));
            return true;
        }
        return false;
    }

    /** Returns whether this directory of a partition was replaced by the other one. */
    boolean isReplaced(Place one) {
        return markers.stream()
                .anyMatch(marker -> marker.disk().equals(one.disk())
                        && DirectoryNames.owner(marker.directory()).equals(one.directory())
                        && !isThere(DirectoryNames.futureOf(marker.directory())));
    }

    private boolean isThere(String future) {
        return futureReplicas.getOrDefault(DirectoryNames.owner(future), List.of()).stream()
                .anyMatch(place -> place.directory().equals(future));
    }

    /** Returns whether the replica may have been replaced by one on an offline disk, which may hold newer records. */
    private boolean mayBeReplaced(Place marker, Map<String, Disk> current) {
        return marker.disk().equals(current.get(DirectoryNames.owner(marker.directory())))
                && !isThere(DirectoryNames.futureOf(marker.directory()));
    }

    /** Keeps the marker of an obsolete directory that can't be deleted for now. */
    void keepMarkerOf(Place older) {
        markers.removeIf(marker -> marker.disk().equals(older.disk())
                && DirectoryNames.owner(marker.directory()).equals(older.directory()));
    }

    /**
     * Deletes the markers that are no longer needed.
     *
     * @param complete whether all log directories are online
     * @return the partitions that may have a newer replica in an offline directory
     */
    Set<String> deleteMarkers(Map<String, Disk> current, boolean complete, BiConsumer<Disk, IOException> onFailure) {
        Set<String> possiblyMoved = new HashSet<>();
        for (Place marker : markers) {
            if (!complete && mayBeReplaced(marker, current)) {
                possiblyMoved.add(DirectoryNames.owner(marker.directory()));
            } else {
                try {
                    marker.disk().delete(marker.directory());
                } catch (IOException e) {
                    onFailure.accept(marker.disk(), e);
                }
            }
        }
        return possiblyMoved;
    }

    /**
     * Returns the future replicas whose move continues, by partition directory. Renames one without a current replica,
     * because it may hold the only copy of some records; but leaves it alone while a log directory that may hold the
     * current replica is offline.
     *
     * @param deleted receives obsolete replicas
     */
    Map<String, Place> recover(
            Map<String, Disk> current, boolean complete, List<Place> deleted, BiConsumer<Disk, IOException> onFailure) {
        Map<String, Place> kept = new LinkedHashMap<>();
        for (Map.Entry<String, List<Place>> entry : futureReplicas.entrySet()) {
            Disk source = current.get(entry.getKey());
            for (Place future : entry.getValue()) {
                if (source == null && complete) {
                    try {
                        renameStray(future);
                    } catch (IOException e) {
                        onFailure.accept(future.disk(), e);
                    }
                } else if (source == null) {
                    LOG.warn(
                            "keeping a future replica, its current replica may be in an offline log directory directory={}",
                            future.description());
                } else if (future.disk().equals(source) || kept.containsKey(entry.getKey())) {
                    deleted.add(future);
                } else {
                    kept.put(entry.getKey(), future);
                }
            }
        }
        return kept;
    }

    private static void renameStray(Place future) throws IOException {
        String stray =
                future.directory().substring(0, future.directory().length() - DirectoryNames.FUTURE_SUFFIX.length())
                        + DirectoryNames.STRAY_SUFFIX;
        LOG.warn(
                "renamed a future replica, possibly incomplete, whose current replica is in none of log.dirs"
                        + " directory={} to={}",
                future.description(),
                future.disk().describe(stray));
        future.disk().rename(future.directory(), stray);
        future.disk().syncDirectory("");
    }
}
