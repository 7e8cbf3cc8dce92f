package dev.millrace.connector.elasticsearch.source;

import com.fasterxml.jackson.databind.JsonNode;
import dev.millrace.connector.elasticsearch.cluster.RefusedException;
import dev.millrace.connector.elasticsearch.cluster.Rest;
import dev.millrace.connector.elasticsearch.source.reading.Shard;
import dev.millrace.connector.elasticsearch.task.Warnings;
import dev.millrace.rows.contract.problem.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Finds the indexes that the names and patterns of the settings stand for. Thread-safe. */
public final class IndexLookup {

    /**
     * These settings name an index's origin: the index of a mounted snapshot, and the source of a shrink, split or
     * clone. Elasticsearch keeps the latter only for an index with a lifecycle policy.
     */
    private static final List<String> ORIGINS = List.of("index.store.snapshot.index_name", "index.resize.source.name");

    private static final String SETTINGS = "index.uuid,index.number_of_shards," + String.join(",", ORIGINS);

    /** An index and the name by which it was found. */
    private record Found(String source, boolean isAlias) {}

    private final Warnings warnings = new Warnings();
    private final Rest rest;
    private final List<String> names;

    public IndexLookup(Rest rest, List<String> names) {
        this.rest = rest;
        this.names = names;
    }

    /** Returns the shards of all open indexes, in a fixed order. An index that several names stand for is found by the first. */
    List<Shard> find() throws IOException {
        return find(new TreeMap<>());
    }

    /** Leaves out an alias or data stream that has a closed index. */
    public List<Shard> findWhole() throws IOException {
        Map<String, Found> unread = new TreeMap<>();
        List<Shard> shards = find(unread);
        shards.forEach(shard -> unread.remove(shard.index()));
        return shards.stream()
                .filter(shard -> !unread.containsValue(new Found(shard.source(), shard.isAlias())))
                .toList();
    }

    private List<Shard> find(Map<String, Found> indexes) throws IOException {
        Map<String, JsonNode> settings = new TreeMap<>();
        String exclusions = String.join(
                ",", names.stream().filter(name -> name.startsWith("-")).toList());
        for (String name : names) {
            if (name.startsWith("-")) {
                continue;
            }
            String expression = isPattern(name) && !exclusions.isEmpty() ? name + "," + exclusions : name;
            try {
                resolve(name, expression, indexes);
                rest.send(
                                "GET",
                                Rest.path(expression, "_settings", SETTINGS),
                                Map.of("flat_settings", "true", "expand_wildcards", "open,hidden"),
                                null)
                        .json()
                        .properties()
                        .forEach(index ->
                                settings.put(index.getKey(), index.getValue().path("settings")));
            } catch (RefusedException e) {
                if (!e.isForMissingIndex()) {
                    throw e;
                }
                warnings.accept(Code.MISSING_TABLE.of(
                        "There is no index, alias or data stream {} yet; check {index.names}", name));
            }
        }
        return shards(indexes, settings);
    }

    private static boolean isPattern(String name) {
        return name.contains("*");
    }

    private void resolve(String name, String expression, Map<String, Found> indexes) throws IOException {
        JsonNode found = rest.send("GET", Rest.path("_resolve", "index", expression), Map.of(), null)
                .json();
        for (JsonNode stream : found.path("data_streams")) {
            String source = stream.path("name").asText();
            JsonNode backing = stream.path("backing_indices");
            if (backing.isTextual()) {
                indexes.putIfAbsent(backing.asText(), new Found(source, false));
            }
            backing.forEach(index -> indexes.putIfAbsent(index.asText(), new Found(source, false)));
        }
        for (JsonNode index : found.path("indices")) {
            String source = index.path("name").asText();
            indexes.putIfAbsent(source, new Found(source, false));
        }
        if (!isPattern(name)) { // A pattern finds the indexes themselves, not the aliases that it matches too.
            for (JsonNode alias : found.path("aliases")) {
                JsonNode members = alias.path("indices");
                if (members.isTextual()) {
                    indexes.putIfAbsent(members.asText(), new Found(name, true));
                }
                members.forEach(index -> indexes.putIfAbsent(index.asText(), new Found(name, true)));
            }
        }
    }

    private static List<Shard> shards(Map<String, Found> indexes, Map<String, JsonNode> settings) {
        List<Shard> shards = new ArrayList<>();
        indexes.forEach((index, found) -> {
            JsonNode values = settings.get(index);
            if (values == null) {
                return; // Closed, or deleted in the meantime.
            }
            int count = values.path("index.number_of_shards").asInt();
            List<String> origins = ORIGINS.stream()
                    .filter(values::has)
                    .map(setting -> values.get(setting).asText())
                    .toList();
            for (int number = 0; number < count; number++) {
                shards.add(new Shard(
                        found.source(),
                        found.isAlias(),
                        index,
                        values.path("index.uuid").asText(),
                        number,
                        count,
                        origins));
            }
        });
        shards.sort(Comparator.comparing(Shard::index).thenComparing(Shard::number));
        return shards;
    }
}
