package dev.millrace.connector.jdbc.database;

import dev.millrace.connector.support.SettingException;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;
import org.jdbi.v3.core.JdbiException;

/**
 * Connects to a database for a validation: once, and without creating an embedded one.
 *
 * @param parse reads the connector's settings
 */
public record ConnectionCheck(Map<String, String> settings, Function<Map<String, String>, ConnectionConfig> parse) {

    /**
     * Runs a check on the database.
     *
     * @param mayBeMissing whether an embedded database passes if the connector can create it
     * @throws SettingException for the URL, when the database can't be used
     */
    public void run(boolean mayBeMissing, Consumer<Database> check) {
        ConnectionConfig config = parse.apply(settings);
        Map<String, String> impatient = new HashMap<>(settings);
        impatient.put(ConnectionConfig.ATTEMPTS, "1");
        impatient.put(ConnectionConfig.URL, config.dialect().withoutCreation(config.url()));
        try (Database database = Database.connect(parse.apply(impatient))) {
            try {
                check.accept(database);
            } catch (JdbiException e) {
                throw database.failed("the database can't be read: ", e);
            }
        } catch (ConnectException e) {
            SQLException failure = Database.cause(e);
            if (!mayBeMissing || failure == null || !config.dialect().isYetToBeCreated(failure, config.url())) {
                throw new SettingException(
                        ConnectionConfig.URL, String.valueOf(e.getMessage()).replace(ConnectionConfig.URL + ": ", ""));
            }
        }
    }
}
