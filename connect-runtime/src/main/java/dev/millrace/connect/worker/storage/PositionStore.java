package dev.millrace.connect.worker.storage;

import static dev.millrace.connect.position.PositionImage.WORKERS;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.plan.WorkId;
import dev.millrace.connect.position.Heartbeats;
import dev.millrace.connect.position.LogPositions;
import dev.millrace.connect.position.PositionImage;
import dev.millrace.connect.position.PositionRecord;
import dev.millrace.connect.position.PositionRecord.Announcement;
import dev.millrace.connect.position.PositionRecord.Claim;
import dev.millrace.connect.position.PositionRecord.Posting;
import dev.millrace.connect.position.PositionTimes;
import dev.millrace.connect.position.ReadEnds;
import dev.millrace.connect.position.Waits;
import dev.millrace.connect.worker.answer.RunState;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads and writes the topic of positions. Its lock guards the image. Thread-safe. */
public final class PositionStore implements StorageLog.Reader {
    private static final Logger LOG = LoggerFactory.getLogger(PositionStore.class);
    private static final ObjectMapper JSON =
            new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    // Compaction keeps a connector's last record of each of these kinds, and its last note of each name.
    private static final String CLAIM = "claim";
    private static final String ALL_ENDS = "ends";
    private static final String CHANGED_ENDS = "changed-ends";
    private static final String NOTE = "note:";

    private record Key(String connector, String kind) {}

    private record Written(Key key, @Nullable PositionRecord value, long timeMs) {}

    private final class Connectors implements PositionImage.Deployed {
        @Override
        public boolean exists(String connector, boolean isMirror) {
            ConnectorPlan planned = plan.image().connector(connector);
            return planned != null && Mirror.isEnabled(planned.config()) == isMirror;
        }

        @Override
        public boolean isHalted(String connector) {
            ConnectorPlan planned = plan.image().connector(connector);
            return planned == null
                    || planned.target() != TargetState.RUNNING
                    || hasFailed(WorkId.of(connector))
                    || planned.tasks().stream().map(WorkId::of).anyMatch(this::hasFailed);
        }

        @Override
        public boolean isSuspended(String connector) {
            return plan.image().suspended().containsKey(connector);
        }

        @Override
        public boolean allWorkersHavePositions() {
            return workerId == null || workers.get().stream().allMatch(worker -> image.hasNote(WORKERS, worker));
        }

        private boolean hasFailed(WorkId id) {
            StatusStore.Status status = statuses.of(id);
            return status != null && status.state() == RunState.FAILED;
        }
    }

    final String topic;
    final PositionImage image;
    volatile CompletableFuture<?> lastWrite = CompletableFuture.allOf();
    private final PlanStore plan;
    private final StatusStore statuses;
    private final @Nullable String workerId;
    private final Set<Long> appliedEarly = new HashSet<>();

    /** This worker's records that the brokers have acknowledged, and that wait for earlier ones; by offset. */
    private final NavigableMap<Long, Written> acknowledged = new TreeMap<>();

    private volatile Supplier<Set<String>> workers = Set::of;
    private volatile long version;
    private volatile @Nullable StorageLog log;

    /** @param workerId null for a worker without a group */
    public PositionStore(String topic, PlanStore plan, StatusStore statuses, @Nullable String workerId) {
        this.topic = topic;
        this.plan = plan;
        this.statuses = statuses;
        this.workerId = workerId;
        this.image = new PositionImage(new Connectors());
    }

    /** Takes the log, once it has read all earlier records. */
    public void start(StorageLog started) {
        log = started;
        if (workerId != null) {
            writeNow(WORKERS, new Posting(workerId, "")); // Tells the others that this worker has positions.
        }
    }

    /** Takes the ids of the group's workers. The group is joined after the storage is read. */
    public void setWorkers(Supplier<Set<String>> ofGroup) {
        workers = ofGroup;
    }

    /** Voids the positions of topics that are about to be created again. Their stopped writers would notice it only at their next start. */
    public void voidPositionsOf(Set<String> topics) {
        Objects.requireNonNull(log).readToEndNow(topic);
        Map<String, Claim> claims;
        synchronized (this) {
            claims = image.claimsThatVoid(topics);
        }
        claims.forEach(this::writeNow);
    }

    /** Returns a reader of configs or statuses that also wakes the readers of positions, and removes the positions of deleted connectors. */
    public StorageLog.Reader watching(StorageLog.Reader reader) {
        return record -> {
            Set<String> gone = deployedWriters();
            reader.read(record);
            gone.removeAll(deployedWriters());
            gone.forEach(this::remove);
            onChange();
        };
    }

    private synchronized Set<String> deployedWriters() {
        return log == null ? new HashSet<>() : image.deployedWriters();
    }

    private void remove(String connector) {
        List<String> kinds = new ArrayList<>(List.of(CLAIM, ALL_ENDS, CHANGED_ENDS));
        synchronized (this) {
            image.notesOf(connector).keySet().forEach(name -> kinds.add(NOTE + name));
        }
        kinds.forEach(kind -> append(new Key(connector, kind), null));
    }

    @Override
    public boolean isAhead() {
        return log != null && workers.get().size() <= 1;
    }

    @Override
    public synchronized void read(ConsumerRecord<byte[], byte[]> record) {
        if (appliedEarly.remove(record.offset())) {
            return;
        }
        try {
            Key key = JSON.readValue(record.key(), Key.class);
            Class<? extends PositionRecord> type = key.kind().equals(CLAIM)
                    ? Claim.class
                    : key.kind().startsWith(NOTE) ? Posting.class : Announcement.class;
            PositionRecord value = record.value() == null ? null : JSON.readValue(record.value(), type);
            apply(key, value, record.offset(), record.timestamp());
            applyAcknowledged();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private synchronized void onWritten(Key key, @Nullable PositionRecord value, RecordMetadata written) {
        acknowledged.put(written.offset(), new Written(key, value, written.timestamp()));
        applyAcknowledged();
    }

    /**
     * Applies this worker's own records as far as they follow without a gap, so its tasks need not wait until they are read back. Acknowledgements
     * may come in any order, and under steady traffic the log's thread never reads up to the newest record.
     */
    private void applyAcknowledged() {
        acknowledged.headMap(image.lastOffset(), true).clear();
        for (long offset = image.lastOffset() + 1; acknowledged.containsKey(offset); offset++) {
            Written next = acknowledged.remove(offset);
            appliedEarly.add(offset);
            apply(next.key(), next.value(), offset, next.timeMs());
        }
    }

    /** A heartbeat brings no position, so it wakes no reader. */
    private void apply(Key key, @Nullable PositionRecord value, long offset, long timeMs) {
        image.apply(key.connector(), value, offset, timeMs);
        if (!Heartbeats.isPeriodic(value)) {
            onChange();
        }
    }

    /** See {@link PositionTimes#ofWriter}. */
    public synchronized @Nullable SourceTime timeOf(String writer) {
        return new PositionTimes(image).ofWriter(writer);
    }

    /** Returns whether a mirror or job has never started, so that its topics can't be told from those without positions. */
    public synchronized boolean lacksClaim(String writer) {
        return image.lacksClaim(writer, Set.of());
    }

    /** See {@link PositionTimes#ofReader}. */
    public synchronized Map<String, SourceTime> timesOfNewReader(Set<String> topics) {
        return new PositionTimes(image).ofReader(ReadEnds.atStart(topics));
    }

    /** Asks mirrors and sinks for the evidence of a wait, and returns the number of that request. Waits for the brokers. */
    public long request(Set<String> parts) {
        return Futures.written(write(WORKERS, Waits.request(parts)), topic).offset();
    }

    /** See {@link PositionTimes#behindRequest}. */
    public synchronized Set<String> behindRequest(String sink, Set<String> topics, long request) {
        return PositionTimes.behindRequest(image, sink, topics, request);
    }

    /** See {@link LogPositions#ofMirror}. */
    public synchronized @Nullable String logPositionOf(String mirror) {
        return new LogPositions(image).ofMirror(mirror);
    }

    /** Returns the {@linkplain LogPositions#of positions of logs} that a sink has confirmed since a request. */
    public synchronized Map<String, Map<String, String>> logPositionsOf(String sink, Set<String> topics, long request) {
        return new LogPositions(image).of(ReadEnds.ofReceipts(image, sink, topics, request));
    }

    private synchronized void onChange() {
        version++;
        notifyAll();
    }

    /** Returns a number that changes with each record but a heartbeat, and with each config and status. */
    public long version() {
        return version;
    }

    public synchronized void awaitChange(long known, long waitMs) throws InterruptedException {
        long endNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(waitMs);
        while (version == known && endNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNs - System.nanoTime());
        }
    }

    /** Writes a record, and waits until it is read back. */
    void writeNow(String connector, PositionRecord record) {
        Objects.requireNonNull(log).readBack(List.of(Futures.written(write(connector, record), topic)));
    }

    /** Writes a record, and logs a failure. */
    CompletableFuture<RecordMetadata> write(String connector, PositionRecord record) {
        String kind = record instanceof Posting posting ? NOTE + posting.name() : CLAIM;
        if (record instanceof Announcement announcement) {
            kind = announcement.base() == null ? ALL_ENDS : CHANGED_ENDS;
        }
        var written = append(new Key(connector, kind), record);
        lastWrite = written;
        return written;
    }

    private CompletableFuture<RecordMetadata> append(Key key, @Nullable PositionRecord value) {
        try {
            return Objects.requireNonNull(log)
                    .append(topic, JSON.writeValueAsBytes(key), value == null ? null : JSON.writeValueAsBytes(value))
                    .whenComplete((written, failure) -> {
                        if (failure == null) {
                            onWritten(key, value, written);
                        } else {
                            LOG.warn(
                                    "A position was not written: connector={} topic={} error={}",
                                    key.connector(),
                                    topic,
                                    failure.toString());
                        }
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
