package dev.millrace.connector.iceberg;

import dev.millrace.connector.iceberg.config.SinkConfig;
import dev.millrace.connector.iceberg.sink.IcebergWriter;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.TableSinkTask;
import dev.millrace.rows.contract.TableWriter;
import java.time.InstantSource;
import java.util.Map;

/** Writes records to Iceberg tables. */
public final class IcebergSinkTask extends TableSinkTask implements Contact.Owner {

    private final Contact contact = new Contact();

    @Override
    protected TableWriter openWriter(Map<String, String> settings) {
        var config = new SinkConfig(settings);
        IcebergLibraries.require();
        return new IcebergWriter(config, context, contact, InstantSource.system());
    }

    @Override
    public Contact contact() {
        return contact;
    }
}
