package dev.millrace.connect.worker.preview;

import java.util.List;
import org.apache.kafka.connect.source.SourceRecord;

/**
 * The first records of a source, before any transformation.
 *
 * @param topics those of its plugin metric {@code topics}, else those of the records
 */
public record Sample(List<SourceRecord> records, List<String> topics) {}
