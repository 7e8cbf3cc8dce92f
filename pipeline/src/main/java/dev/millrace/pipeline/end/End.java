package dev.millrace.pipeline.end;

import dev.millrace.pipeline.graph.Subscriber;
import java.util.List;
import java.util.Set;

/**
 * The state at the end of the input.
 *
 * @param topics all topics of the cluster
 * @param counted the sinks and jobs that have run in this process alone
 */
public record End(Set<String> topics, List<Subscriber> counted) {}
