package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.JdbcSinkConnector;
import dev.millrace.connector.support.Translation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JDBC sink with the settings and defaults of Confluent's. */
public final class ConfluentJdbcSinkConnector extends JdbcSinkConnector {

    private static final Logger LOG = LoggerFactory.getLogger(ConfluentJdbcSinkConnector.class);

    public ConfluentJdbcSinkConnector() {
        super(new Translation(SinkTranslation.DEFINITION, SinkTranslation::translate, LOG::warn));
    }
}
