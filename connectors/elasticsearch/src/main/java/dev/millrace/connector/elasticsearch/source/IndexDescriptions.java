package dev.millrace.connector.elasticsearch.source;

import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.connector.elasticsearch.task.Warnings;
import dev.millrace.rows.contract.Table;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.errors.ConnectException;

/** Describes the records that a source would write, by the mappings of its indexes. */
public final class IndexDescriptions {

    private IndexDescriptions() {}

    /**
     * Returns a table for each topic. The last index stands for an alias or a data stream.
     *
     * @throws ConnectException when the cluster can't be read
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    public static List<Table> of(ElasticsearchSourceConfig config) {
        if (!config.hasSchema()) {
            return List.of();
        }
        try (Rest rest = new Rest(config.connection())) {
            Map<String, Shard> byTopic = new LinkedHashMap<>();
            new IndexLookup(rest, config.indexes()).find().forEach(shard -> byTopic.put(config.topic(shard), shard));
            List<Table> described = new ArrayList<>();
            for (Shard shard : byTopic.values()) {
                var client = new ShardClient(shard, config, rest);
                var records = new RecordMaker(shard, config, new Warnings());
                records.mapping(client.mapping());
                records.description(client.isSourceEmpty(config.query())).ifPresent(described::add);
            }
            return described;
        } catch (IOException e) {
            throw new ConnectException("the mappings can't be read: " + e.getMessage(), e);
        }
    }
}
