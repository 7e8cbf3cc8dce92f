package dev.millrace.connector.jdbc;

import dev.millrace.connector.jdbc.sink.Sink;
import dev.millrace.connector.jdbc.sink.config.JdbcSinkConfig;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.TableSinkTask;
import dev.millrace.rows.contract.TableWriter;
import java.util.Map;

/** Runs a {@link Sink}. The name of this class is in stored task configs. */
public final class JdbcSinkTask extends TableSinkTask implements Contact.Owner {

    private final Sink.Host host;
    private final Contact contact = new Contact();

    public JdbcSinkTask() {
        this(Sink.Host.JVM);
    }

    JdbcSinkTask(Sink.Host host) {
        this.host = host;
    }

    @Override
    protected TableWriter openWriter(Map<String, String> settings) {
        return Sink.start(new JdbcSinkConfig(settings), context, contact, host);
    }

    @Override
    public Contact contact() {
        return contact;
    }
}
