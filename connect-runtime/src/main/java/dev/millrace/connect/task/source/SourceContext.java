package dev.millrace.connect.task.source;

import java.util.Map;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceTaskContext;
import org.apache.kafka.connect.source.TransactionContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/**
 * The requests of a source task to the runtime.
 *
 * @param transactionContext null unless the connector sets the boundaries of transactions
 */
public record SourceContext(
        Map<String, String> configs,
        OffsetStorageReader offsetStorageReader,
        @Nullable TransactionContext transactionContext,
        PluginMetrics pluginMetrics)
        implements SourceTaskContext {}
