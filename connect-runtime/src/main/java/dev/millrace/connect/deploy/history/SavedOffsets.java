package dev.millrace.connect.deploy.history;

import dev.millrace.connect.worker.answer.ConnectorOffsets;
import java.util.List;

/**
 * The offsets that some partitions of a connector had before a change.
 *
 * @param number counts from 1 for each connector
 */
public record SavedOffsets(int number, long timeMs, List<ConnectorOffsets.Entry> offsets) {}
