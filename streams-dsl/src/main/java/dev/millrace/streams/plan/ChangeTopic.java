package dev.millrace.streams.plan;

import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * A repartition topic whose records have the old and the new value of a row.
 *
 * @param valueSerde of each of the two; null for the application's default
 */
public record ChangeTopic(String name, @Nullable Serde<?> valueSerde) {}
