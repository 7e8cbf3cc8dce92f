package dev.millrace.connect.worker.code;

import dev.millrace.connect.worker.client.BoundedReader;
import dev.millrace.connect.worker.storage.StorageTopic;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;

/**
 * The worker's access to the cluster that stores its configs.
 *
 * @param configTopic gives the code topic its name and settings
 * @param readers creates readers of committed records
 * @param configs reads the present configs of all connectors, and their revisions, as texts
 */
public record CodeCluster(
        StorageTopic configTopic,
        List<String> bootstrapServers,
        Admin admin,
        Supplier<BoundedReader> readers,
        Supplier<Producer<byte[], byte[]>> producers,
        Supplier<List<String>> configs) {

    /** Follows the name of the config topic in that of the code topic. */
    public static final String TOPIC_SUFFIX = "-code";
}
