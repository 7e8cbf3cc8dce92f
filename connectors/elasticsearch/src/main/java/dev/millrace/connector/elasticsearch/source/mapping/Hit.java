package dev.millrace.connector.elasticsearch.source.mapping;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;

/**
 * A document as a search returns it.
 *
 * @param ignored the fields whose values Elasticsearch has ignored as malformed
 */
public record Hit(String index, String id, long version, JsonNode source, Set<String> ignored) {}
