package dev.millrace.connect.task.error;

import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Finds the replayed records that newer ones have overtaken on their way to a sink. Task's thread only. */
public interface ReplayCheck {

    ReplayCheck NONE = replayed -> Set.of();

    /** Returns the offsets of those among some records of the replay topic that the sink must not write. */
    Set<Long> outdated(List<ConsumerRecord<byte[], byte[]>> replayed);
}
