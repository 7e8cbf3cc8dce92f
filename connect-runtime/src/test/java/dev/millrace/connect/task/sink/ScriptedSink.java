package dev.millrace.connect.task.sink;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.sink.SinkTaskContext;

/** Remembers its records, and throws as scripted. */
final class ScriptedSink extends SinkTask {

    final List<Object> values = new ArrayList<>();
    final List<SinkRecord> records = new ArrayList<>();
    final List<String> calls = new ArrayList<>();
    final Queue<RuntimeException> failures = new ArrayDeque<>();
    int puts;
    boolean returnsNoOffsets;
    RuntimeException preCommitFailure;
    RuntimeException closeFailure;
    Consumer<SinkTaskContext> onStart = context -> {};
    Consumer<SinkTaskContext> onOpen = context -> {};
    Consumer<SinkTaskContext> onPut = context -> {};
    Consumer<SinkTaskContext> onEmptyPut = context -> {};
    Consumer<SinkTaskContext> onPreCommit = context -> {};
    Map<TopicPartition, OffsetAndMetadata> safe;
    Map<TopicPartition, OffsetAndMetadata> offered = Map.of();

    SinkTaskContext context() {
        return context;
    }

    @Override
    public void start(Map<String, String> props) {
        calls.add("start");
        onStart.accept(context);
    }

    @Override
    public void open(Collection<TopicPartition> partitions) {
        calls.add("open" + partitions);
        onOpen.accept(context);
    }

    @Override
    public void put(Collection<SinkRecord> batch) {
        puts++;
        if (!batch.isEmpty() && !failures.isEmpty()) {
            throw failures.remove();
        }
        for (SinkRecord record : batch) {
            values.add(record.value());
            records.add(record);
        }
        (batch.isEmpty() ? onEmptyPut : onPut).accept(context);
    }

    @Override
    public Map<TopicPartition, OffsetAndMetadata> preCommit(Map<TopicPartition, OffsetAndMetadata> currentOffsets) {
        if (preCommitFailure != null) {
            throw preCommitFailure;
        }
        offered = Map.copyOf(currentOffsets);
        onPreCommit.accept(context);
        if (returnsNoOffsets) {
            return null;
        }
        return safe != null ? safe : currentOffsets;
    }

    @Override
    public void flush(Map<TopicPartition, OffsetAndMetadata> currentOffsets) {
        calls.add("flush");
        if (!failures.isEmpty()) {
            throw failures.remove();
        }
    }

    @Override
    public void close(Collection<TopicPartition> partitions) {
        calls.add("close" + partitions);
        if (closeFailure != null) {
            throw closeFailure;
        }
    }

    @Override
    public void stop() {
        calls.add("stop");
    }

    @Override
    public String version() {
        return "1";
    }
}
