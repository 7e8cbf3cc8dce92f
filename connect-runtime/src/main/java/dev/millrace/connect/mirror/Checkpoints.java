package dev.millrace.connect.mirror;

import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the reading of a table go on after a kill. Its rows wait for their comparison in a local file, and a source offset has the task's progress
 * with a checksum of those rows. A mirror has one checkpoint at a time. Without the file, as on another worker, the reading starts over.
 */
public final class Checkpoints {
    private static final Logger LOG = LoggerFactory.getLogger(Checkpoints.class);

    // The worker's fields of the offset.
    private static final String TOPIC = "#topic";
    private static final String ROWS = "#rows";
    private static final String ENDS = "#ends";

    /**
     * The rows of a reading so far.
     *
     * @param startEnds the ends of the topic when the reading began. Later records are changes, which win over the read rows
     */
    record Kept(Snapshot rows, List<Long> startEnds) {}

    private final KeptScratch file;
    private final MirrorOffsets offsets;
    private final MirrorOutput out;

    public Checkpoints(KeptScratch file, MirrorOffsets offsets, MirrorOutput out) {
        this.file = file;
        this.offsets = offsets;
        this.out = out;
    }

    Scratch file() {
        return file;
    }

    /** Call it before a task starts. If the file lacks the rows of the checkpoint, the task then finds no checkpoint. */
    public void verify() {
        Map<String, ?> stored = offsets.last(Mirror.CHECKPOINT);
        if (!stored.containsKey(ROWS)) {
            file.delete();
        } else if (restore(stored) == null) {
            offsets.forget(Mirror.CHECKPOINT);
            file.delete();
        }
    }

    /** @param kept null if the rows have been sent at once */
    void store(SourceEvent.Checkpoint checkpoint, @Nullable Kept kept) {
        Map<String, Object> offset = new HashMap<>(checkpoint.progress());
        offset.put(TOPIC, checkpoint.topic());
        if (kept != null) {
            offset.put(ROWS, kept.rows.save());
            offset.put(ENDS, kept.startEnds.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        out.store(new SourceEvent.Offset(Mirror.CHECKPOINT, offset));
    }

    /** Returns the rows of the reading that a task continues; null if they have been sent at once. */
    @Nullable
    Kept resume(String topic) {
        Map<String, ?> stored = offsets.last(Mirror.CHECKPOINT);
        Kept kept = stored.containsKey(ROWS) ? restore(stored) : null;
        if (!topic.equals(stored.get(TOPIC)) || (kept == null && stored.containsKey(ROWS))) {
            throw new RetriableException(
                    "the rows that were read for " + topic + " are lost, so the reading starts over");
        }
        LOG.info("A reading goes on at its checkpoint: topic={}", topic);
        return kept;
    }

    private @Nullable Kept restore(Map<String, ?> stored) {
        String topic = String.valueOf(stored.get(TOPIC));
        try {
            return new Kept(
                    Snapshot.restore(topic, file, String.valueOf(stored.get(ROWS))),
                    Stream.of(String.valueOf(stored.get(ENDS)).split(",", -1))
                            .map(Long::valueOf)
                            .toList());
        } catch (ConnectException e) {
            LOG.info(
                    "A reading starts over, since this worker lacks its rows: topic={} error={}",
                    topic,
                    e.getMessage());
            return null;
        }
    }

    /** Drops the checkpoint and all rows. */
    void clear() {
        out.store(new SourceEvent.Offset(Mirror.CHECKPOINT, Map.of()));
        file.delete();
    }
}
