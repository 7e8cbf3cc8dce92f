package dev.millrace.connector.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import dev.millrace.connector.elasticsearch.sink.document.Change.Action;
import dev.millrace.connector.elasticsearch.sink.document.ChangeMaker;
import dev.millrace.connector.support.BadRowException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;

class ExternalResourcesTest {

    private static ElasticsearchSinkConfig config(String usage, String mapping, String... more) {
        Map<String, String> settings = new HashMap<>(Map.of(
                "connection.url",
                "http://localhost:9200",
                "topics",
                "orders,clicks",
                "external.resource.usage",
                usage,
                "topic.to.external.resource.mapping",
                mapping));
        for (int i = 0; i < more.length; i += 2) {
            settings.put(more[i], more[i + 1]);
        }
        return new ElasticsearchSinkConfig(settings);
    }

    private static Change document(ElasticsearchSinkConfig config, String topic) throws BadRowException {
        return new ChangeMaker(config.documentRules())
                .make(new SinkRecord(topic, 0, null, "a", null, Map.of("@timestamp", "2024-03-01"), 0));
    }

    @Test
    void each_topic_has_its_index() throws BadRowException {
        ElasticsearchSinkConfig config = config("INDEX", "orders:shop-orders, clicks:web");
        assertThat(document(config, "orders").index()).isEqualTo("shop-orders");
        assertThat(document(config, "clicks").index()).isEqualTo("web");
        assertThat(config.requiresAlias()).isFalse();
        assertThatThrownBy(() -> document(config, "other")).hasMessageContaining("topic other is missing");
    }

    @Test
    void a_data_stream_only_gets_new_documents_also_through_an_alias() throws BadRowException {
        ElasticsearchSinkConfig config = config("alias_datastream", "orders:shop,clicks:web");
        assertThat(document(config, "orders").action()).isEqualTo(Action.CREATE);
        assertThat(config.requiresAlias()).isTrue();
    }

    @Test
    void settings_that_do_not_fit_are_refused() {
        assertThatThrownBy(() -> config("index", "")).hasMessageContaining("name the target of each topic");
        assertThatThrownBy(() -> config("disabled", "orders:a,clicks:b"))
                .hasMessageContaining("external.resource.usage");
        assertThatThrownBy(() -> config("index", "orders:a")).hasMessageContaining("add the target of topic clicks");
        assertThatThrownBy(() -> config("index", "orders=a")).hasMessageContaining("expected TOPIC:TARGET");
        assertThatThrownBy(() -> config("index", "orders:a,orders:b")).hasMessageContaining("one target");
        assertThatThrownBy(() -> config("datastream", "orders:a,clicks:b", "data.stream.type", "logs"))
                .hasMessageContaining("set either");
    }
}
