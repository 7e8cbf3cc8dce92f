package dev.millrace.pipeline.operate.runner;

import static dev.millrace.connect.json.LenientJson.JSON;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** The figures of one table or topic in a verification. */
public record ComparedTable(String part, String table, long rows, long missing, long extra, long different) {

    /** Returns the tables in the figures of a report. Those with the most differences come first. */
    static List<ComparedTable> in(Map<String, Object> figures) {
        JsonNode report = JSON.valueToTree(figures);
        List<ComparedTable> tables = new ArrayList<>();
        for (String kind : List.of("sinks", "jobs", "sources")) {
            for (JsonNode part : report.path(kind)) {
                String name = part.path("name").asText();
                part.path("tables")
                        .properties()
                        .forEach(table -> tables.add(of(name, table.getKey(), table.getValue())));
            }
        }
        tables.sort(Comparator.comparingLong(table -> -(table.missing + table.extra + table.different)));
        return tables;
    }

    private static ComparedTable of(String part, String table, JsonNode counts) {
        return new ComparedTable(
                part,
                table,
                counts.path("rows").asLong(),
                counts.path("missing").asLong(),
                counts.path("extra").asLong(),
                counts.path("different").asLong());
    }
}
