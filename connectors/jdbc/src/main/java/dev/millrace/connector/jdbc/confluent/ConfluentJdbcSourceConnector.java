package dev.millrace.connector.jdbc.confluent;

import dev.millrace.connector.jdbc.JdbcSourceConnector;
import dev.millrace.connector.support.Translation;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The JDBC source with the settings and defaults of Confluent's. */
public final class ConfluentJdbcSourceConnector extends JdbcSourceConnector {

    private static final Logger LOG = LoggerFactory.getLogger(ConfluentJdbcSourceConnector.class);

    public ConfluentJdbcSourceConnector() {
        super(new Translation(SourceTranslation.DEFINITION, SourceTranslation::translate, LOG::warn));
    }
}
