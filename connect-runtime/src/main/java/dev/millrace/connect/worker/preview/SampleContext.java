package dev.millrace.connect.worker.preview;

import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.source.SourceConnectorContext;
import org.apache.kafka.connect.storage.OffsetStorageReader;

/** The context of a source in a preview. */
record SampleContext(
        PluginMetrics pluginMetrics,
        Consumer<Exception> onError,
        Semaphore reconfigurations,
        OffsetStorageReader offsetStorageReader)
        implements SourceConnectorContext {

    @Override
    public void requestTaskReconfiguration() {
        reconfigurations.release();
    }

    @Override
    public void raiseError(Exception error) {
        onError.accept(error);
    }
}
