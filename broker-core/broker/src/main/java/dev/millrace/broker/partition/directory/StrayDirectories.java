package dev.millrace.broker.partition.directory;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.RemovedReplicas;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.directory.LogDirectories.Place;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the directories that a starting broker must not use again, since the metadata does not assign them to it.
 *
 * <p>Metadata that was lost, or restored from a backup, lacks replicas too. So a stray is deleted only if it is among the
 * {@link RemovedReplicas}; otherwise it is renamed. A backup may also end between a replica's move and its return. So each log
 * directory stores the version of the last image that may have brought a replica back, and earlier moves don't count.
 */
public final class StrayDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(StrayDirectories.class);

    private static final String APPLIED_VERSION = ".millrace-metadata-version";

    private record Stray(Place place, Uuid topicId, boolean deletable) {}

    private final LogDirectories directories;
    private final int nodeId;
    private final @Nullable RemovedReplicas removed;
    private final BiConsumer<Disk, Throwable> failDirectory;

    /** The topic id of each directory; null if its file is missing. */
    private final Map<Place, @Nullable Uuid> topicIds = new LinkedHashMap<>();

    private final Map<Disk, Long> appliedVersions = new HashMap<>();
    private final List<Stray> strays = new ArrayList<>();

    /** @param removed null on a standalone node, which only chooses among directories with one name */
    public StrayDirectories(
            LogDirectories directories,
            int nodeId,
            @Nullable RemovedReplicas removed,
            BiConsumer<Disk, Throwable> failDirectory) {
        this.directories = directories;
        this.nodeId = nodeId;
        this.removed = removed;
        this.failDirectory = failDirectory;
    }

    /** Reads the owners of the scanned directories. Blocks on the disks. */
    public void read() {
        List<Place> places = removed == null ? directories.namesakes() : directories.all();
        for (Disk disk : directories.online()) {
            try {
                for (Place place : places) {
                    if (place.disk().equals(disk)) {
                        topicIds.put(place, place.topicId());
                    }
                }
                if (removed != null) {
                    readAppliedVersion(disk);
                }
            } catch (IOException e) {
                failDirectory.accept(disk, e);
            }
        }
    }

    private void readAppliedVersion(Disk disk) throws IOException {
        ByteBuffer content = AtomicFile.read(disk, APPLIED_VERSION);
        try {
            if (content != null) {
                appliedVersions.put(disk, Long.parseLong(Utils.utf8(content).strip()));
            }
        } catch (NumberFormatException e) {
            LOG.warn("rewriting a damaged file file={}", disk.describe(APPLIED_VERSION));
        }
    }

    /**
     * Takes the strays out of the {@link LogDirectories}. Metadata loop only.
     *
     * @param image the first image; in a cluster it has this process's registration, and so all earlier decisions
     */
    public void select(ClusterImage image) {
        topicIds.forEach((place, topicId) -> {
            if (directories.isOffline(place.disk()) || isAssigned(place, topicId, image)) {
                return;
            }
            boolean deletable = topicId != null && wasRemoved(place, topicId);
            Uuid owner = Objects.requireNonNullElse(topicId, Uuid.ZERO_UUID);
            directories.forget(place).forEach(part -> strays.add(new Stray(part, owner, deletable)));
        });
        topicIds.clear();
    }

    private boolean isAssigned(Place place, @Nullable Uuid topicId, ClusterImage image) {
        TopicImage topic = image.topic(DirectoryNames.topic(place.directory()));
        if (topic == null || (topicId != null && !topicId.equals(topic.id()))) {
            return false;
        }
        PartitionImage partition = topic.partition(DirectoryNames.partition(place.directory()));
        return partition != null && partition.replicas().contains(nodeId);
    }

    private boolean wasRemoved(Place place, Uuid topicId) {
        if (removed == null) {
            return false;
        }
        // The name counts too: a copy under another name is an operator's.
        TopicIdPartition replica = new TopicIdPartition(
                topicId, DirectoryNames.partition(place.directory()), DirectoryNames.topic(place.directory()));
        Long applied = appliedVersions.get(place.disk());
        return applied == null ? removed.wasDeleted(replica) : removed.wasRemovedAfter(replica, applied);
    }

    /** Returns whether {@link #remove} has work to do. */
    public boolean needsDisks() {
        return removed != null || !strays.isEmpty();
    }

    /**
     * Moves the selected strays out of the way. Blocks on the disks.
     *
     * @param discard deletes a renamed directory
     */
    public void remove(Consumer<Place> discard) {
        for (Stray stray : strays) {
            Place place = stray.place();
            try {
                if (stray.deletable()) {
                    LOG.info(
                            "directory={} action=delete reason=its topic was deleted, or its replica has moved",
                            place.description());
                    discard.accept(LogDirectories.retire(place));
                } else {
                    LogDirectories.renameStray(place, stray.topicId());
                }
            } catch (IOException e) {
                failDirectory.accept(place.disk(), e);
            }
        }
        strays.clear();
    }

    /** Stores an image's version in the log directories of a cluster's broker. Blocks on the disks. */
    public void storeVersion(long version) {
        if (removed == null) {
            return;
        }
        for (Disk disk : directories.online()) {
            try {
                AtomicFile.write(disk, APPLIED_VERSION, StandardCharsets.UTF_8.encode(version + "\n"));
                disk.syncDirectory("");
            } catch (IOException e) {
                LOG.warn("can't write a file file={} error={}", disk.describe(APPLIED_VERSION), e.toString());
                forgetVersion(disk);
            }
        }
    }

    /** An outdated version could permit a deletion, while a missing one can't. This works on a full disk too. */
    private void forgetVersion(Disk disk) {
        try {
            if (disk.exists(APPLIED_VERSION)) {
                disk.delete(APPLIED_VERSION);
            }
        } catch (IOException e) {
            failDirectory.accept(disk, e);
        }
    }
}
