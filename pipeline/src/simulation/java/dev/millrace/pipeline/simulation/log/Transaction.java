package dev.millrace.pipeline.simulation.log;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/** The partitions and the offsets that one transaction has written. */
final class Transaction {

    final Set<Partition> partitions = new LinkedHashSet<>();
    final Map<Group, Map<TopicPartition, OffsetAndMetadata>> offsets = new LinkedHashMap<>();
    boolean isAborted;
    int missingMarkers;
}
