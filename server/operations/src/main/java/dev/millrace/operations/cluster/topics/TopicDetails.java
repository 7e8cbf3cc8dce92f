package dev.millrace.operations.cluster.topics;

import java.util.List;

/** A topic with its partitions. */
public record TopicDetails(TopicSummary topic, List<PartitionState> partitions) {}
