package dev.millrace.connector.iceberg;

import dev.millrace.connector.iceberg.config.SourceConfig;
import dev.millrace.connector.iceberg.source.LakeReader;
import dev.millrace.connector.support.ReadAheadTask;
import dev.millrace.rows.connect.Mirror;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads Iceberg tables. */
public final class IcebergSourceTask extends ReadAheadTask {

    private static final int BATCHES_AHEAD = 2;

    private volatile @Nullable LakeReader reader;

    public IcebergSourceTask() {
        super(BATCHES_AHEAD);
    }

    @Override
    public void start(Map<String, String> settings) {
        var config = new SourceConfig(settings);
        IcebergLibraries.require();
        boolean compares = Mirror.compares(settings, mirrorCluster());
        var started = new LakeReader(config, context.offsetStorageReader(), compares, queue, contact());
        reader = started;
        queue.start("iceberg-source", started);
    }

    @Override
    public List<String> topics() {
        LakeReader started = reader;
        return started == null ? List.of() : started.topics();
    }
}
