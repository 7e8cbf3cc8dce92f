package dev.millrace.connect.worker.storage;

import dev.millrace.connect.plan.ConnectorPlan;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.connect.position.Announcer;
import dev.millrace.connect.position.Heartbeats;
import dev.millrace.connect.position.LogPositions;
import dev.millrace.connect.position.MirrorPositions;
import dev.millrace.connect.position.PositionChoice;
import dev.millrace.connect.position.PositionImage;
import dev.millrace.connect.position.PositionRecord.Posting;
import dev.millrace.connect.position.PositionTimes;
import dev.millrace.connect.position.ReadEnds;
import dev.millrace.connect.position.SinkReceipts;
import dev.millrace.connect.position.Waits;
import dev.millrace.rows.connect.Mirror;
import dev.millrace.rows.contract.SourceTime;
import dev.millrace.rows.position.Position;
import dev.millrace.rows.position.Positions;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Connects one task to the {@link PositionStore}. It never waits for the brokers under the store's lock. Thread-safe. */
public final class TaskPositions implements Positions, MirrorPositions.Port, SinkReceipts.Port {

    private final WorkerStorage storage;
    private final PositionStore store;
    private final String connector;
    private final ClusterAdmin cluster;
    private final PositionChoice choice;
    private final Announcer announcer;

    /** The last offset of the topic of positions when the task began, which orders the tasks of a connector. */
    private final long startOffset;

    TaskPositions(WorkerStorage storage, PositionStore store, String connector, Admin admin) {
        ConnectorPlan plan = storage.plan().image().connector(connector);
        this.storage = storage;
        this.store = store;
        this.connector = connector;
        this.cluster = new ClusterAdmin(admin, StorageLog.TIMEOUT);
        this.startOffset = locked(store.image::lastOffset);
        this.choice = new PositionChoice(store.image, connector);
        this.announcer = new Announcer(store.image, connector, plan != null && Mirror.isEnabled(plan.config()));
    }

    private <T> T locked(Supplier<T> question) {
        synchronized (store) {
            return question.get();
        }
    }

    @Override
    public void sync() {
        Futures.get(store.lastWrite.handle((written, logged) -> true), "write topic " + store.topic);
        storage.log().readToEndNow(store.topic);
    }

    @Override
    public long version() {
        return store.version();
    }

    @Override
    public void awaitChange(long version, long waitMs) throws InterruptedException {
        store.awaitChange(version, waitMs);
    }

    @Override
    public Kind kindOf(String topic) {
        return locked(() -> choice.kindOf(topic));
    }

    @Override
    public boolean awaitsClaimOf(String writer) {
        return awaitsClaimOf(writer, Set.of());
    }

    /** Also returns true while the writer's claim lacks one of the topics. */
    public boolean awaitsClaimOf(String writer, Set<String> topics) {
        ConnectorPlan plan = storage.plan().image().connector(writer);
        return plan != null
                && plan.target() != TargetState.STOPPED
                && locked(() -> store.image.lacksClaim(writer, topics));
    }

    @Override
    public Map<TopicPartition, Long> loaded(Set<String> topics) {
        return locked(() -> choice.loaded(topics));
    }

    @Override
    public Set<String> sharingSource(Set<String> topics, Set<String> others) {
        return locked(() -> choice.sharingSource(topics, others));
    }

    @Override
    public Map<TopicPartition, Long> announced(Set<String> topics) {
        return locked(() -> choice.announced(topics));
    }

    @Override
    public @Nullable Position nextStep(Set<String> topics, @Nullable Position last) {
        synchronized (store) {
            return choice.nextStep(topics, last);
        }
    }

    @Override
    public Position newest(Set<String> topics) {
        return locked(() -> choice.newest(topics));
    }

    @Override
    public Map<String, Set<String>> heldBack(Set<String> topics) {
        return locked(() -> choice.heldBack(topics));
    }

    @Override
    public boolean holds(Position position) {
        return locked(() -> choice.holds(position));
    }

    @Override
    public Map<String, SourceTime> timesAt(Map<TopicPartition, Long> offsets) {
        return locked(() -> new PositionTimes(store.image).ofReader(ReadEnds.at(offsets)));
    }

    @Override
    public Map<String, Map<String, String>> logPositionsAt(Map<TopicPartition, Long> offsets) {
        return locked(() -> new LogPositions(store.image).of(ReadEnds.at(offsets)));
    }

    @Override
    public synchronized void claim(Set<String> topics) {
        announcer.retain(topics);
        claimAlso(topics);
    }

    @Override
    public synchronized void claimAlso(Set<String> topics) {
        sync();
        lookUp(cluster.describable(topics)); // The others have no positions, since their ends are unknown.
    }

    @Override
    public synchronized void lookUpEnds() {
        lookUp(announcer.topics());
    }

    private void lookUp(Set<String> topics) {
        var lookup = locked(() -> announcer.beginLookup(topics));
        Map<TopicPartition, Long> ends = topics.isEmpty() ? Map.of() : cluster.ends(cluster.existingPartitions(topics));
        locked(() -> lookup.apply(ends)).ifPresent(claim -> store.writeNow(connector, claim));
    }

    @Override
    public synchronized void announce(Position input, Map<TopicPartition, Long> written) {
        locked(() -> announcer.announce(written, false, choice.lineageOf(input), topic -> true))
                .ifPresent(record -> store.write(connector, record));
    }

    @Override
    public synchronized void announce(
            Map<TopicPartition, Long> written,
            boolean isLoading,
            Predicate<String> isFilled,
            @Nullable String logPosition) {
        locked(() -> announcer.announce(written, isLoading, null, isFilled))
                .ifPresent(record -> store.write(
                        connector,
                        record.at(logPosition == null ? null : LogPositions.signed(startOffset, logPosition))));
    }

    @Override
    public void sendLogPosition(Posting note) {
        store.write(connector, new Posting(note.name(), LogPositions.signed(startOffset, note.text())));
    }

    @Override
    public void sendHeartbeat(SourceTime time) {
        store.write(connector, Heartbeats.of(time));
    }

    @Override
    public void sendAnswer(SourceTime requests) {
        store.write(connector, Heartbeats.answer(requests));
    }

    @Override
    public long lastRequest() {
        return locked(() -> store.image.waits.lastRequest(connector));
    }

    @Override
    public void sendReceipt(Map<TopicPartition, Long> written) {
        store.write(PositionImage.WORKERS, Waits.receipt(connector, written));
    }

    @Override
    public void post(String name, String text) {
        store.write(connector, new Posting(name, text));
    }

    @Override
    public Map<String, Note> notes() {
        return locked(() -> store.image.notesOf(connector));
    }

    @Override
    public boolean hasPosition() {
        return locked(() -> store.image.hasPosition(connector));
    }

    @Override
    public boolean isUnfinished() {
        sync();
        return locked(() -> store.image.isUnfinished(connector));
    }

    @Override
    public void setUnfinished(boolean isUnfinished) {
        store.writeNow(connector, new Posting(PositionImage.UNFINISHED, Boolean.toString(isUnfinished)));
    }
}
