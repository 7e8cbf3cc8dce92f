package dev.millrace.broker.partition;

import dev.millrace.broker.log.directory.AtomicFile;
import dev.millrace.broker.log.disk.Disk;
import dev.millrace.broker.metadata.image.ClusterImage;
import dev.millrace.broker.metadata.image.PartitionImage;
import dev.millrace.broker.metadata.image.TopicImage;
import dev.millrace.broker.partition.LogDirectories.Place;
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
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the directories that a starting broker must not use again: their topic was deleted, or their replica was moved away.
 *
 * <p>Metadata that was lost and founded again lacks the same topics. So each log directory names the process that used it last, and
 * its strays are deleted only if the metadata has known that process. Otherwise they are renamed. A standalone node has no such proof.
 */
final class StrayDirectories {

    private static final Logger LOG = LoggerFactory.getLogger(StrayDirectories.class);

    private static final String LAST_PROCESS = ".millrace-incarnation";

    private record Stray(Place place, Uuid topicId, boolean deletable) {}

    private final LogDirectories directories;
    private final int nodeId;
    private final @Nullable Incarnations incarnations;
    private final BiConsumer<Disk, Throwable> failDirectory;

    /** The topic id of each directory; null if its file is missing. */
    private final Map<Place, @Nullable Uuid> topicIds = new LinkedHashMap<>();

    private final Map<Disk, Uuid> lastProcesses = new HashMap<>();
    private final List<Stray> strays = new ArrayList<>();

    /** @param incarnations null on a standalone node, which only chooses among directories with one name */
    StrayDirectories(
            LogDirectories directories,
            int nodeId,
            @Nullable Incarnations incarnations,
            BiConsumer<Disk, Throwable> failDirectory) {
        this.directories = directories;
        this.nodeId = nodeId;
        this.incarnations = incarnations;
        this.failDirectory = failDirectory;
    }

    /** Reads the owners of the scanned directories. Blocks on the disks. */
    void read() {
        List<Place> places = incarnations == null ? directories.namesakes() : directories.all();
        for (Disk disk : directories.online()) {
            try {
                for (Place place : places) {
                    if (place.disk().equals(disk)) {
                        topicIds.put(place, place.topicId());
                    }
                }
                if (incarnations != null) {
                    readLastProcess(disk);
                }
            } catch (IOException e) {
                failDirectory.accept(disk, e);
            }
        }
    }

    private void readLastProcess(Disk disk) throws IOException {
        ByteBuffer content = AtomicFile.read(disk, LAST_PROCESS);
        try {
            if (content != null) {
                lastProcesses.put(disk, Uuid.fromString(Utils.utf8(content).strip()));
            }
        } catch (IllegalArgumentException e) {
            LOG.warn("rewriting a damaged file file={}", disk.describe(LAST_PROCESS));
        }
    }

    /**
     * Takes the strays out of the {@link LogDirectories}. Metadata loop only.
     *
     * @param image the first image; in a cluster it has this process's registration, and so all earlier decisions
     */
    void select(ClusterImage image) {
        topicIds.forEach((place, topicId) -> {
            if (directories.isOffline(place.disk()) || isAssigned(place, topicId, image)) {
                return;
            }
            boolean deletable = isOfThisHistory(place.disk()) && isReplica(place, topicId, image);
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

    private boolean isOfThisHistory(Disk disk) {
        Uuid process = lastProcesses.get(disk);
        return incarnations != null
                && process != null
                && incarnations.wasRegistered().test(process);
    }

    /** A directory without a topic id, or with another name than its topic's, may be an operator's. */
    private static boolean isReplica(Place place, @Nullable Uuid topicId, ClusterImage image) {
        if (topicId == null) {
            return false;
        }
        TopicImage topic = image.topic(topicId);
        return topic == null || topic.name().equals(DirectoryNames.topic(place.directory()));
    }

    /** Returns whether {@link #remove} has work to do. */
    boolean needsDisks() {
        return incarnations != null || !strays.isEmpty();
    }

    /**
     * Moves the selected strays out of the way, and then signs the log directories for this process. Blocks on the disks.
     *
     * @param discard deletes a renamed directory
     */
    void remove(Consumer<Place> discard) {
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
        if (incarnations != null) {
            Uuid own = incarnations.own();
            directories.online().forEach(disk -> sign(disk, own));
        }
    }

    private static void sign(Disk disk, Uuid process) {
        try {
            AtomicFile.write(disk, LAST_PROCESS, StandardCharsets.UTF_8.encode(process + "\n"));
            disk.syncDirectory("");
        } catch (IOException e) {
            LOG.warn(
                    "the next start may keep directories of deleted topics file={} error={}",
                    disk.describe(LAST_PROCESS),
                    e.toString());
        }
    }
}
