package dev.millrace.pipeline.declaration;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.millrace.pipeline.Hints;
import dev.millrace.pipeline.PipelineException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * Reads layouts: flat YAML maps of connector settings that connectors refer to by name.
 *
 * @param own the pipeline's folder, searched first
 * @param shared folders of shared layouts
 */
record Layouts(Path own, List<Path> shared) {

    /**
     * Returns the settings of a layout with variables filled in.
     *
     * @param where the key that names the layout, for messages
     */
    Map<String, String> read(String layout, Place where, Map<String, String> values) {
        List<Path> candidates = new ArrayList<>();
        candidates.add(own.resolve(layout));
        candidates.add(own.resolve(layout + ".yaml"));
        shared.forEach(directory -> candidates.add(directory.resolve(layout + ".yaml")));
        for (Path candidate : candidates) {
            if (Files.isRegularFile(candidate)) {
                return read(candidate, values);
            }
        }
        throw where.error("no layout '" + layout + "'" + Hints.didYouMean(layout, names()) + "; known ones: "
                + String.join(", ", names()));
    }

    private static Map<String, String> read(Path layout, Map<String, String> values) {
        var places = new Places(layout, new HashMap<>());
        if (!(YamlFile.read(layout, path -> true, places.lines()) instanceof ObjectNode settings)) {
            throw PipelineException.at(places.at(), "a layout is a flat map of connector settings");
        }
        Map<String, String> flat = new LinkedHashMap<>();
        settings.properties().forEach(setting -> {
            Place place = places.place(setting.getKey());
            if (setting.getValue().isContainerNode()) {
                throw place.error("a layout is a flat map of connector settings");
            }
            flat.put(setting.getKey(), Variables.fill(setting.getValue().asText(), values, place));
        });
        return flat;
    }

    private List<String> names() {
        var names = new TreeSet<String>();
        for (Path directory : shared) {
            try (var files = Files.list(directory)) {
                files.map(f -> f.getFileName().toString())
                        .filter(f -> f.endsWith(".yaml"))
                        .forEach(f -> names.add(f.substring(0, f.length() - ".yaml".length())));
            } catch (IOException e) {
                throw new PipelineException(
                        "the folder of layouts, " + directory + ", can't be read: " + e.getMessage(), e);
            }
        }
        return List.copyOf(names);
    }
}
