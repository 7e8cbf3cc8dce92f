package dev.millrace.connect.worker.preview;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.jspecify.annotations.Nullable;

/** The context of a source in a preview. It has no stored offsets. */
record SampleContext(PluginMetrics pluginMetrics, Consumer<Exception> onError, Semaphore reconfigurations)
        implements SourceConnectorContext, OffsetStorageReader {

    @Override
    public void requestTaskReconfiguration() {
        reconfigurations.release();
    }

    @Override
    public void raiseError(Exception error) {
        onError.accept(error);
    }

    @Override
    public OffsetStorageReader offsetStorageReader() {
        return this;
    }

    @Override
    public <T> @Nullable Map<String, Object> offset(Map<String, T> partition) {
        return null;
    }

    @Override
    public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
        Map<Map<String, T>, Map<String, Object>> none = new HashMap<>();
        partitions.forEach(partition -> none.put(partition, null));
        return none;
    }
}
