package dev.millrace.connector.http;

import dev.millrace.connector.http.client.Timing;
import dev.millrace.connector.http.source.ApiReader;
import dev.millrace.connector.http.source.SourceConfig;
import dev.millrace.connector.support.ReadAheadTask;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Map;

/** Lists a web API on a thread of its own. */
public final class HttpSourceTask extends ReadAheadTask {

    private volatile List<String> topics = List.of();

    public HttpSourceTask() {
        super(1);
    }

    @Override
    public void start(Map<String, String> settings) {
        var config = new SourceConfig(settings);
        topics = Mirror.compares(settings, mirrorCluster()) ? List.of(config.rows.topic()) : List.of();
        var reader = new ApiReader(config, context.offsetStorageReader(), Timing.SYSTEM, contact());
        queue.start("http-source", () -> reader.run(queue));
    }

    @Override
    public List<String> topics() {
        return topics;
    }
}
