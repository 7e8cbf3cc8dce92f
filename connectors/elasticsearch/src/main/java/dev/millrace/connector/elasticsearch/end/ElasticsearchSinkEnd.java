package dev.millrace.connector.elasticsearch.end;

import dev.millrace.connector.elasticsearch.cluster.ConnectionSettings;
import dev.millrace.connector.elasticsearch.sink.SinkSettings;
import dev.millrace.rows.contract.end.EndDraft;
import dev.millrace.rows.contract.end.EndType;
import dev.millrace.rows.contract.end.SinkEnd;
import dev.millrace.rows.contract.end.Trait;
import dev.millrace.rows.contract.end.WriteMode;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Indexes. A record's key is the id of its document, and tombstones delete. */
public final class ElasticsearchSinkEnd extends SinkEnd {

    static final EndType TYPE = new EndType("elasticsearch", List.of("http://", "https://"), Set.of());
    private static final Map<String, String> KEYS = Map.of(ConnectionSettings.URL, "url", SinkSettings.INDEX, "table");

    public ElasticsearchSinkEnd() {
        super(TYPE, "dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector", KEYS);
    }

    @Override
    public void configure(EndDraft draft) {
        setUrl(draft);
        draft.set(SinkSettings.INDEX, draft.value("table"));
        draft.set(SinkSettings.NULL_VALUES, "delete");
    }

    @Override
    public WriteMode mode(EndDraft draft) {
        return draft.isGiven(SinkSettings.KEY_IGNORE) ? WriteMode.CUSTOM : WriteMode.UPSERT;
    }

    /** Sets the address of a source or sink. */
    static void setUrl(EndDraft draft) {
        String url = draft.value("url");
        if (url == null && !draft.isGiven(ConnectionSettings.URL)) {
            throw draft.error("url", "is missing: name the cluster, as in http://localhost:9200");
        }
        if (url != null && draft.value("type") == null && !EndType.suffixOf(url).isEmpty()) {
            throw draft.error(
                    "url", "names a file, but http stands for Elasticsearch: download the file, and write path:");
        }
        draft.set(ConnectionSettings.URL, url);
    }

    /** The traits are those of an index, so they hold for Confluent's sink and its stand-in too. */
    @Override
    public boolean describes(Map<String, String> config) {
        return config.getOrDefault(CONNECTOR_CLASS, "").matches(".*\\.(Confluent)?ElasticsearchSinkConnector");
    }

    @Override
    public Set<Trait> traits(Map<String, String> config) {
        return Set.of(Trait.REAL_DATES, Trait.DELETES_BY_KEY_ONLY, Trait.TAKES_DEFINITIONS);
    }
}
