package dev.millrace.connector.elasticsearch;

import dev.millrace.connector.elasticsearch.sink.ElasticsearchSinkConfig;
import dev.millrace.connector.elasticsearch.sink.IndexWriter;
import dev.millrace.rows.contract.Contact;
import dev.millrace.rows.contract.TableSinkTask;
import dev.millrace.rows.contract.TableWriter;
import java.util.Map;

/** Runs an {@link IndexWriter}. The name of this class is in stored task configs. */
public final class ElasticsearchSinkTask extends TableSinkTask implements Contact.Owner {

    private final Contact contact = new Contact();

    @Override
    protected TableWriter openWriter(Map<String, String> settings) {
        return new IndexWriter(new ElasticsearchSinkConfig(settings), context, contact);
    }

    @Override
    public Contact contact() {
        return contact;
    }
}
