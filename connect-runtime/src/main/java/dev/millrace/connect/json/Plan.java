package dev.millrace.connect.json;

import dev.millrace.rows.json.JsonDecoder;
import org.apache.kafka.connect.data.Schema;
import org.jspecify.annotations.Nullable;

/**
 * A schema, prepared for reading many values.
 *
 * @param schema null for values without one
 */
record Plan(@Nullable Schema schema, JsonDecoder decoder) {}
