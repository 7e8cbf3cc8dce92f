package dev.millrace.pipeline.declaration;

import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.contract.problem.Term;
import dev.millrace.rows.contract.problem.Text;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/** Reads a connector from a properties file, as Kafka Connect's standalone worker takes it. */
final class ConnectorProperties {
    private ConnectorProperties() {}

    static DeclaredConnector read(Path file) {
        Map<String, String> config = new LinkedHashMap<>();
        Map<String, Integer> lines = new HashMap<>();
        List<String> text = TextFile.readOrLatin1(file).lines().toList();
        // Properties has no line numbers, so it gets one entry at a time.
        int first = 0;
        while (first < text.size()) {
            int end = endOfEntry(text, first);
            Term where = Term.line(file, first + 1);
            Properties entry = parse(String.join("\n", text.subList(first, end)), where);
            for (String key : entry.stringPropertyNames()) {
                if (config.put(key, entry.getProperty(key)) != null) {
                    throw PipelineException.at(where, "the key '" + key + "' is there twice: remove one");
                }
                lines.put(key, first + 1);
            }
            first = end;
        }
        return DeclaredConnector.of(file, config, lines, TargetState.RUNNING);
    }

    private static int endOfEntry(List<String> text, int first) {
        boolean comment = text.get(first).matches("(?s)\\s*[#!].*");
        int end = first + 1;
        while (!comment
                && end < text.size()
                && text.get(end - 1).replace("\\\\", "").endsWith("\\")) {
            end++;
        }
        return end;
    }

    private static Properties parse(String entry, Term where) {
        var properties = new Properties();
        try {
            properties.load(new StringReader(entry));
        } catch (IOException | IllegalArgumentException e) {
            throw new PipelineException(Text.of(where, ": a backslash starts an invalid escape: write it twice"), e);
        }
        return properties;
    }
}
