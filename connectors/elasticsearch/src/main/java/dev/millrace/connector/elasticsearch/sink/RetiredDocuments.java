package dev.millrace.connector.elasticsearch.sink;

import co.elastic.clients.elasticsearch._types.ElasticsearchException;
import co.elastic.clients.elasticsearch.core.bulk.BulkResponseItem;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.sink.document.Change;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stores the ids of the documents that a sink's ended topics have left, in pages in a hidden index. A list ends by raising the {@link VersionBase} of
 * its indexes. So a delete with a version just below that base removes a document only if no new record has overwritten it. One thread.
 */
public final class RetiredDocuments {
    private static final Logger LOG = LoggerFactory.getLogger(RetiredDocuments.class);
    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final SinkRecord NO_RECORD = new SinkRecord("", 0, null, null, null, null, 0);
    private static final String STORE = "millrace_retired";
    private static final int IDS_PER_PAGE = 5_000;

    /** The only field of the store's documents. That of a sink has the pages and versions by topic, and that of a page has the ids by index. */
    private static final String CONTENT = "content";

    private static final String PAGES = "pages";
    private static final String VERSIONS = "versions";

    /** Adds to a topic's list. Without {@link #finish}, none of that counts. */
    public final class Listing {
        private final String topic;
        private final ObjectNode lists;
        private final ObjectNode list;
        private final ObjectNode page = JSON.objectNode();
        private int count;

        private Listing(String topic, ObjectNode lists) {
            this.topic = topic;
            this.lists = lists;
            this.list = lists.withObjectProperty(topic);
        }

        public void add(String index, String id) throws IOException {
            list.withObjectProperty(VERSIONS).putNull(index);
            page.withArrayProperty(index).add(id);
            if (++count % IDS_PER_PAGE == 0) {
                flush();
            }
        }

        private void flush() throws IOException {
            int number = list.path(PAGES).asInt() + 1;
            write(pageId(topic, number), page);
            list.put(PAGES, number);
            page.removeAll();
        }

        public void finish() throws IOException {
            flush();
            ObjectNode versions = list.withObjectProperty(VERSIONS);
            for (String index : names(versions)) {
                VersionBase.raise(rest, index);
                versions.put(index, new Indexes(rest, config, repeatedWarning -> {}).versionBase(index) - 1);
            }
            write(config.connector(), lists);
        }
    }

    private final Rest rest;
    private final ElasticsearchSinkConfig config;

    public RetiredDocuments(Rest rest, ElasticsearchSinkConfig config) {
        this.rest = rest;
        this.config = config;
    }

    /** Returns false if the cluster refuses the store, as for a user without the right {@code manage}. */
    public boolean createIndex() throws IOException {
        ObjectNode index = JSON.objectNode();
        index.putObject("settings").put("hidden", true).put("auto_expand_replicas", "0-1");
        ObjectNode mapping = JSON.objectNode();
        mapping.putObject("properties").putObject(CONTENT).put("type", "object").put("enabled", false);
        try {
            if (rest.send("GET", Rest.path(STORE), Map.of("ignore_unavailable", "true"), null)
                    .json()
                    .isEmpty()) {
                rest.send("PUT", Rest.path(STORE), Map.of(), index);
            }
            rest.send("PUT", Rest.path(STORE, "_mapping"), Map.of(), mapping);
            return true;
        } catch (RefusedException e) {
            if (e.isTemporary()) {
                throw e;
            }
            LOG.info("Old documents can't be listed: index={} error={}", STORE, e.getMessage());
            return false;
        }
    }

    /** A topic may end before it has replaced its predecessor, whose list then goes on. */
    public Listing begin(String topic) throws IOException {
        return new Listing(topic, read(config.connector()));
    }

    /** Returns the topics that have a list. */
    public Set<String> topics() throws IOException {
        return names(read(config.connector()));
    }

    /** Deletes the documents of a topic's last page that are still the old ones. Returns whether further pages are left. */
    boolean deletePage(String topic) throws IOException {
        ObjectNode lists = read(config.connector());
        ObjectNode list = lists.withObjectProperty(topic);
        int number = list.path(PAGES).asInt();
        ObjectNode page = read(pageId(topic, number));
        for (String index : names(page)) {
            delete(
                    index,
                    page.withArrayProperty(index),
                    list.path(VERSIONS).path(index).asLong(-1));
        }
        if (!page.isEmpty()) {
            rest.send("DELETE", Rest.path(STORE, "_doc", pageId(topic, number)), Map.of(), null);
        }
        if (number > 1) {
            list.put(PAGES, number - 1);
        } else {
            lists.remove(topic);
        }
        write(config.connector(), lists);
        return number > 1;
    }

    /** @param version negative if the index was missing */
    private void delete(String index, ArrayNode ids, long version) throws IOException {
        if (version < 0) {
            return;
        }
        // Searches must find the new documents in all shards before they miss an old one.
        rest.send("POST", Rest.path(index, "_refresh"), Map.of("ignore_unavailable", "true"), null);
        List<Change> deletes = new ArrayList<>();
        ids.forEach(id ->
                deletes.add(new Change(NO_RECORD, index, id.asText(), Change.Action.DELETE, version, true, null)));
        try {
            for (BulkResponseItem item :
                    new BulkRequests(rest, config).send(deletes, change -> change, change -> new byte[0])) {
                if (item.error() != null && item.status() != 404 && item.status() != 409) {
                    throw new IOException("index " + index + ": " + BulkOutcomes.reason(item));
                }
            }
        } catch (ElasticsearchException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private String pageId(String topic, int number) {
        return config.connector() + " " + topic + " " + number;
    }

    private static Set<String> names(ObjectNode object) {
        return object.properties().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** A missing document is empty. So is a forbidden one, since its user has not written it. */
    private ObjectNode read(String id) throws IOException {
        try {
            JsonNode content = rest.send("GET", Rest.path(STORE, "_doc", id), Map.of(), null)
                    .json()
                    .path("_source")
                    .path(CONTENT);
            return content instanceof ObjectNode object ? object : JSON.objectNode();
        } catch (RefusedException e) {
            if (e.isTemporary()) {
                throw e;
            }
            return JSON.objectNode();
        }
    }

    private void write(String id, ObjectNode content) throws IOException {
        rest.send(
                "PUT", Rest.path(STORE, "_doc", id), Map.of(), JSON.objectNode().set(CONTENT, content));
    }
}
