package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.disk.Disk;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks which partition is in which log directory. As in Kafka, each partition has a directory {@code topic-partition}
 * with a file that holds the topic id. The id keeps a recreated topic from getting the records of its deleted namesake.
 * Any thread, usually the disk pool's, because the methods block on the disk.
 */
public final class LogDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(LogDirectories.class);

    /** Limit on preferences for partitions that do not exist yet; the oldest are dropped. */
    private static final int PREFERENCES_MAX = 100_000;

    private final List<Disk> disks;
    private final Map<String, Integer> locations = new HashMap<>();
    private final List<Place> duplicates = new ArrayList<>();

    /** Directories whose name is also on another disk, for another topic. The first image decides between them. */
    private final List<Place> namesakes = new ArrayList<>();

    private final Map<String, Place> futureReplicas = new HashMap<>();
    private final Map<String, Integer> preferred = new LinkedHashMap<>();

    /** Leftovers of interrupted moves, found by the initial scan. */
    private final MoveRecovery moveRecovery = new MoveRecovery();

    /** Partitions that may have a newer replica in a directory that is offline. */
    private final Set<String> possiblyMoved = new HashSet<>();

    private final int[] counts;

    /** Whether each disk has failed, by index. */
    private final boolean[] offline;

    /** The paths of the directories that get no new partitions (KIP-1066). */
    private Set<String> cordoned = Set.of();

    /** A partition's directory on one of the disks. */
    public record Place(Disk disk, String directory) {

        /** Returns the path as the operator knows it. */
        public String description() {
            return disk.describe(directory);
        }

        /** Returns null if the directory's file with the id is missing or damaged. */
        @Nullable
        Uuid topicId() throws IOException {
            return new PartitionMetadataFile(disk, directory).read();
        }
    }

    public LogDirectories(List<Disk> disks) {
        this.disks = List.copyOf(disks);
        this.counts = new int[disks.size()];
        this.offline = new boolean[disks.size()];
    }

    /** Marks a disk as failed: nothing is opened or created there. Returns false if it was offline already. */
    public synchronized boolean takeOffline(Disk disk) {
        int index = disks.indexOf(disk);
        if (offline[index]) {
            return false;
        }
        offline[index] = true;
        return true;
    }

    public synchronized boolean isOffline(Disk disk) {
        return offline[disks.indexOf(disk)];
    }

    /** Replaces the set of cordoned directories, given by path. */
    public synchronized void cordon(Set<String> logDirs) {
        cordoned = logDirs;
    }

    public synchronized boolean isCordoned(Disk disk) {
        return cordoned.contains(disk.describe(""));
    }

    /** Returns the disks that have not failed. */
    public synchronized List<Disk> online() {
        return disks.stream().filter(disk -> !isOffline(disk)).toList();
    }

    /**
     * Scans a disk for partitions. Returns the directories of topics that were deleted before the last shutdown, for
     * removal.
     *
     * @throws IOException when the disk can't be read
     */
    public synchronized List<Place> scan(Disk scanned) throws IOException {
        List<Place> deleted = new ArrayList<>();
        for (Disk.Entry entry : scanned.list("")) {
            if (moveRecovery.found(scanned, entry) || !entry.directory()) {
                continue;
            }
            if (entry.name().endsWith(DirectoryNames.DELETED_SUFFIX)) {
                deleted.add(new Place(scanned, entry.name()));
            } else if (!entry.name().endsWith(DirectoryNames.STRAY_SUFFIX)
                    && DirectoryNames.isPartition(entry.name())) {
                Place place = new Place(scanned, entry.name());
                if (locations.containsKey(entry.name())) {
                    duplicates.add(place);
                } else {
                    put(place);
                }
            }
        }
        return deleted;
    }

    private void put(Place place) {
        int disk = disks.indexOf(place.disk());
        Integer before = locations.put(place.directory(), disk);
        if (before != null) {
            counts[before]--;
        }
        counts[disk]++;
    }

    /** An operation on one disk. */
    private interface Work {
        void run() throws IOException;
    }

    private static boolean attempt(Disk disk, BiConsumer<Disk, IOException> onFailure, Work work) {
        try {
            work.run();
            return true;
        } catch (IOException e) {
            onFailure.accept(disk, e);
            return false;
        }
    }

    /**
     * Recovers interrupted moves, once every disk has been scanned. Returns obsolete directories, for removal.
     *
     * @param onFailure receives a disk that fails during recovery
     * @throws KafkaException when a partition is on two disks with one topic id, and no marker tells which one is obsolete
     */
    public synchronized List<Place> recoverMoves(BiConsumer<Disk, IOException> onFailure) {
        List<Place> deleted = new ArrayList<>();
        for (Place duplicate : duplicates) {
            Place other = new Place(
                    disks.get(Objects.requireNonNull(locations.get(duplicate.directory()))), duplicate.directory());
            if (moveRecovery.isReplaced(other)) {
                put(duplicate);
                replace(other, duplicate, deleted, onFailure);
            } else if (moveRecovery.isReplaced(duplicate)) {
                replace(duplicate, other, deleted, onFailure);
            } else if (isOfAnotherTopic(duplicate, onFailure)) {
                namesakes.add(duplicate);
            } else {
                throw new KafkaException("The partition " + duplicate.directory() + " is in two of log.dirs: "
                        + other.description() + " and " + duplicate.description() + ". Move one of them away.");
            }
        }
        duplicates.clear();
        Map<String, Disk> current = new HashMap<>();
        locations.forEach((name, disk) -> current.put(name, disks.get(disk)));
        possiblyMoved.addAll(moveRecovery.deleteMarkers(current, allOnline(), onFailure));
        futureReplicas.putAll(moveRecovery.recover(current, allOnline(), deleted, onFailure));
        return deleted;
    }

    /** Returns whether the topic id of a directory differs from those of all others with its name. */
    private boolean isOfAnotherTopic(Place duplicate, BiConsumer<Disk, IOException> onFailure) {
        List<Place> places = new ArrayList<>(all());
        places.removeIf(place -> !place.directory().equals(duplicate.directory()));
        places.add(duplicate);
        Set<@Nullable Uuid> ids = new HashSet<>();
        places.forEach(place -> attempt(place.disk(), onFailure, () -> ids.add(place.topicId())));
        return ids.size() == places.size() && !ids.contains(null);
    }

    /** Returns the directories of all partitions. */
    synchronized List<Place> all() {
        List<Place> all = new ArrayList<>(namesakes);
        locations.forEach((name, disk) -> all.add(new Place(disks.get(disk), name)));
        return all;
    }

    /** Returns the directories whose name is on several disks. */
    synchronized List<Place> namesakes() {
        return all().stream().filter(place -> namesakeOf(place).isPresent()).toList();
    }

    private Optional<Place> namesakeOf(Place place) {
        return namesakes.stream()
                .filter(namesake -> namesake.directory().equals(place.directory()))
                .findFirst();
    }

    /** Removes a directory that no partition may use. Returns it, with its future replica. */
    synchronized List<Place> forget(Place place) {
        if (!namesakes.remove(place)) {
            locations.remove(place.directory());
            counts[disks.indexOf(place.disk())]--;
            namesakeOf(place).ifPresent(successor -> {
                namesakes.remove(successor);
                put(successor);
            });
        }
        Place future = futureReplicas.remove(place.directory());
        return future == null ? List.of(place) : List.of(place, future);
    }

    private void replace(Place older, Place newer, List<Place> deleted, BiConsumer<Disk, IOException> onFailure) {
        LOG.info(
                "directory={} action=delete reason=the partition has moved to {}",
                older.description(),
                newer.description());
        // Delete the marker only after the obsolete directory: without it the two can't be told apart.
        if (!attempt(newer.disk(), onFailure, () -> newer.disk().syncDirectory(""))
                || !attempt(older.disk(), onFailure, () -> deleted.add(retire(older)))) {
            moveRecovery.keepMarkerOf(older);
        }
    }
    /**
     * Returns the directory of a partition: the existing one, else the preferred one, else one on the disk with the
     * fewest partitions that is not cordoned.
     *
     * @param isNew whether the partition was created since the broker started. An older partition that is missing may
     *     be on an offline disk, so it must not be created elsewhere.
     * @throws LogDirOfflineException when the partition is, or may be, on an offline disk
     */
    public synchronized Place locate(TopicIdPartition id, boolean isNew) throws LogDirOfflineException {
        String name = DirectoryNames.of(id);
        Integer known = locations.get(name);
        if (possiblyMoved.contains(name)) {
            throw new LogDirOfflineException("it may have moved to one of log.dirs that is offline");
        }
        if (known == null && !isNew && !allOnline()) {
            throw new LogDirOfflineException("it was not found, and may be in one of log.dirs that is offline");
        }
        if (known != null && offline[known]) {
            throw new LogDirOfflineException(disks.get(known).describe("") + " is offline");
        }
        Integer preference = preferred.remove(name);
        int index = known != null ? known : preference != null && !offline[preference] ? preference : diskForNew();
        if (known == null) {
            locations.put(name, index);
            counts[index]++;
        }
        return new Place(disks.get(index), name);
    }

    /**
     * Creates the directory of a partition if it is missing. An existing directory of another topic of the same name is renamed, not deleted, because no one asked for its deletion.
     */
    public static void prepare(Place place, TopicIdPartition id) throws IOException {
        PartitionMetadataFile file = new PartitionMetadataFile(place.disk(), place.directory());
        Uuid owner = file.read();
        if (id.topicId().equals(owner)) {
            return;
        }
        if (!place.disk().exists("")) {
            // Recreating the directory would write records under the mount point, where they disappear when the disk is
            // mounted again.
            throw new IOException(place.disk().describe("") + " is gone");
        }
        if (owner != null) {
            renameStray(place, owner);
        }
        place.disk().createDirectory(place.directory());
        file.writeIfMissing(id.topicId());
    }

    private int diskForNew() throws LogDirOfflineException {
        int first = -1;
        int fewest = -1;
        for (int i = 0; i < counts.length; i++) {
            if (offline[i]) {
                continue;
            }
            first = first < 0 ? i : first;
            if (!isCordoned(disks.get(i)) && (fewest < 0 || counts[i] < counts[fewest])) {
                fewest = i;
            }
        }
        if (first < 0) {
            throw new LogDirOfflineException("all of log.dirs are offline");
        }
        // All disks are cordoned. The partition still needs a place: use the first disk, as Kafka does.
        return fewest < 0 ? first : fewest;
    }

    /** Returns whether the partition has a directory on any disk. */
    public synchronized boolean isKnown(TopicIdPartition id) {
        return locations.containsKey(DirectoryNames.of(id));
    }

    /** Returns whether all log directories are online, so that a partition that was not found does not exist. */
    public boolean allOnline() {
        return online().size() == disks.size();
    }

    /** Renames a directory, so that no partition uses it and no start deletes it. */
    public static void renameStray(Place place, Uuid owner) throws IOException {
        Disk disk = place.disk();
        String stray = DirectoryNames.stray(partitionOf(place), owner);
        for (int n = 1; disk.exists(stray); n++) {
            stray = DirectoryNames.stray(partitionOf(place), new Uuid(owner.getMostSignificantBits(), n));
        }
        LOG.warn(
                "renamed a directory that the metadata does not assign to this broker, as after the restore of an older"
                        + " backup; delete it, or restore metadata that has it and rename it back directory={} to={}",
                place.description(),
                disk.describe(stray));
        disk.rename(place.directory(), stray);
        disk.syncDirectory("");
    }

    /** Returns the name of the partition's own directory, also for a future replica. */
    private static String partitionOf(Place place) {
        return DirectoryNames.isFuture(place.directory()) ? DirectoryNames.owner(place.directory()) : place.directory();
    }

    /** Returns the paths of the directories that belong to no known partition. */
    public synchronized List<String> strays(BiPredicate<String, Integer> isKnown) {
        List<String> strays = new ArrayList<>();
        locations.forEach((name, disk) -> {
            if (!isKnown.test(DirectoryNames.topic(name), DirectoryNames.partition(name))) {
                strays.add(disks.get(disk).describe(name));
            }
        });
        return strays;
    }

    /** Sets the disk for a partition that does not exist yet (KIP-113). Has no effect on an existing one. */
    public synchronized void setPreferred(String topic, int partition, Disk disk) {
        String name = DirectoryNames.of(topic, partition);
        if (!locations.containsKey(name)) {
            preferred.put(name, disks.indexOf(disk));
            if (preferred.size() > PREFERENCES_MAX) {
                preferred.remove(preferred.keySet().iterator().next());
            }
        }
    }

    /** Returns the future replica of a moving partition; null if it is not moving. */
    public synchronized @Nullable Place futureOf(TopicIdPartition id) {
        return futureReplicas.get(DirectoryNames.of(id));
    }

    /** Records the start of a move. */
    public synchronized void beginMove(TopicIdPartition id, Place future) {
        futureReplicas.put(DirectoryNames.of(id), future);
    }

    /** Records the end of a move. */
    public synchronized void endMove(TopicIdPartition id) {
        futureReplicas.remove(DirectoryNames.of(id));
    }

    /** Records that the future replica is now the current one. */
    public synchronized void onMoved(TopicIdPartition id) {
        String name = DirectoryNames.of(id);
        put(new Place(Objects.requireNonNull(futureReplicas.remove(name)).disk(), name));
    }

    /** Returns the disk with this path from log.dirs; null if there is none. */
    public @Nullable Disk named(String logDir) {
        return disks.stream()
                .filter(disk -> disk.describe("").equals(logDir))
                .findFirst()
                .orElse(null);
    }

    /** Removes a partition whose directory is being deleted. Returns the directory, or null if there was none. */
    public synchronized @Nullable Place remove(TopicIdPartition id) {
        String name = DirectoryNames.of(id);
        Integer index = locations.remove(name);
        if (index == null) {
            return null;
        }
        counts[index]--;
        return new Place(disks.get(index), name);
    }

    /** Deletes a directory whose log is closed. If a crash interrupts it, the next start finishes the deletion. */
    public static void delete(Place place) throws IOException {
        Place doomed = place.directory().endsWith(DirectoryNames.DELETED_SUFFIX) ? place : retire(place);
        deleteRecursively(doomed.disk(), doomed.directory());
    }

    /** Renames a directory so that the next start deletes it in any case. */
    static Place retire(Place place) throws IOException {
        String name = partitionOf(place);
        int n = 0;
        while (place.disk().exists(DirectoryNames.deleted(name, n))) {
            n++;
        }
        Place retired = new Place(place.disk(), DirectoryNames.deleted(name, n));
        place.disk().rename(place.directory(), retired.directory());
        place.disk().syncDirectory("");
        return retired;
    }

    private static void deleteRecursively(Disk disk, String directory) throws IOException {
        for (Disk.Entry entry : disk.list(directory)) {
            String path = directory + "/" + entry.name();
            if (entry.directory()) {
                deleteRecursively(disk, path);
            } else {
                disk.delete(path);
            }
        }
        disk.delete(directory);
    }

    /** Returns the disk that holds the partition; null if there is none. */
    public synchronized @Nullable Disk diskOf(TopicIdPartition id) {
        Integer index = locations.get(DirectoryNames.of(id));
        return index == null ? null : disks.get(index);
    }

    public List<Disk> disks() {
        return disks;
    }
}
