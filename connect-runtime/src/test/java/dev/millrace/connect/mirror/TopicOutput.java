package dev.millrace.connect.mirror;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.millrace.rows.contract.SourceEvent;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.connect.source.SourceRecord;

/** Commits each record at once, and lists them, with brackets around the groups. */
final class TopicOutput implements MirrorOutput {
    final List<String> sent = new ArrayList<>();
    private final Topic topic;
    private final MirrorOffsets offsets;
    private boolean isInGroup;

    TopicOutput(Topic topic, MirrorOffsets offsets) {
        this.topic = topic;
        this.offsets = offsets;
    }

    @Override
    public void accept(SourceRecord origin, ProducerRecord<byte[], byte[]> record) {
        store(new SourceEvent.Offset(origin.sourcePartition(), origin.sourceOffset()));
        topic.append(record);
        sent.add(record.value() == null ? "-" + new String(record.key(), UTF_8) : new String(record.value(), UTF_8));
    }

    @Override
    public void store(SourceEvent.Offset offset) {
        offsets.put(offset);
        offsets.onCommit();
    }

    @Override
    public void beginGroup() {
        if (!isInGroup) {
            sent.add("[");
        }
        isInGroup = true;
    }

    @Override
    public void endGroup() {
        if (isInGroup) {
            sent.add("]");
        }
        isInGroup = false;
    }

    @Override
    public boolean isInGroup() {
        return isInGroup;
    }

    @Override
    public boolean isUncommitted(String name) {
        return false;
    }

    @Override
    public void commit() {}

    @Override
    public void onReadUntil(SourceEvent.Heartbeat heartbeat) {
        sent.add("until " + heartbeat.time().ms());
    }

    @Override
    public void onReached(SourceEvent.Reached reached) {
        sent.add("at " + reached.position());
    }

    @Override
    public void setTime(long epochMicros) {
        sent.add("@" + epochMicros);
    }
}
