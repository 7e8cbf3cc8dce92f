package dev.millrace.connector.elasticsearch.confluent;

import dev.millrace.connector.elasticsearch.ElasticsearchSinkConnector;
import dev.millrace.connector.support.Translation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The Elasticsearch sink with the settings and defaults of Confluent's. */
public final class ConfluentElasticsearchSinkConnector extends ElasticsearchSinkConnector {

    private static final Logger LOG = LoggerFactory.getLogger(ConfluentElasticsearchSinkConnector.class);

    public ConfluentElasticsearchSinkConnector() {
        super(new Translation(SinkTranslation.DEFINITION, SinkTranslation::translate, LOG::warn));
    }
}
