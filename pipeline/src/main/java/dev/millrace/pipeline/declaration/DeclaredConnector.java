package dev.millrace.pipeline.declaration;

import dev.millrace.connect.deploy.Problem;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.NearestName;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A connector as a file declares it.
 *
 * @param label its name in a pipeline file, and so in the output of a run
 * @param config the complete config, with {@code name}
 * @param initialState the state in which the connector is created
 * @param line the first line of the declaration
 * @param lines the line of each setting that the file contains
 * @param keys for each setting of the short form, the key that the user typed
 */
public record DeclaredConnector(
        String name,
        String label,
        Map<String, String> config,
        TargetState initialState,
        Path file,
        int line,
        Map<String, Integer> lines,
        Map<String, String> keys) {

    private static final Pattern QUOTED = Pattern.compile("'([^']+)'");

    public DeclaredConnector {
        // No URL can address these names.
        if (name.strip().matches("\\.{0,2}")) {
            throw new PipelineException(file + ":" + lines.getOrDefault("name", line) + ": no connector can be called '"
                    + name + "': choose another name");
        }
    }

    /** Returns this connector with those of the settings that it lacks. */
    public DeclaredConnector withDefaults(Map<String, String> settings) {
        Map<String, String> complete = new LinkedHashMap<>(config);
        settings.forEach(complete::putIfAbsent);
        return new DeclaredConnector(
                name, label, Collections.unmodifiableMap(complete), initialState, file, line, lines, keys);
    }

    /** Returns the line of a setting, or that of the connector when the file lacks the setting. */
    public int lineOf(String setting) {
        return lines.getOrDefault(setting, line);
    }

    /** Returns the name under which an item of a list setting has a line and a key of its own. */
    public static String item(String setting, String item) {
        return setting + "[" + item + "]";
    }

    /** Returns the line that a problem is about. A message about an item of a list quotes that item first. */
    public int lineOf(Problem problem) {
        return lineOf(subject(problem));
    }

    /** Returns a problem's message; in the short form, with the key that the user typed in place of the setting. */
    public String describe(Problem problem) {
        String key = keys.get(subject(problem));
        if (key == null) {
            return problem.message();
        }
        // A transformation names its setting without the prefix.
        String setting = Pattern.quote(problem.setting());
        String ownName = Pattern.quote(problem.setting().replaceFirst("^transforms\\.[^.]+\\.", ""));
        boolean isDefault = key.matches("(sources|sinks)\\." + Pattern.quote(label));
        return key + ": "
                + (isDefault
                        ? problem.message()
                        : problem.message().replaceFirst("^(" + setting + "|" + ownName + "): ", ""));
    }

    private String subject(Problem problem) {
        Matcher quoted = QUOTED.matcher(problem.message());
        String item = quoted.find() ? item(problem.setting(), quoted.group(1)) : "";
        return keys.containsKey(item) ? item : problem.setting();
    }

    /** Returns the place of a setting as {@code file:line}. */
    public String where(String setting) {
        return file + ":" + lineOf(setting);
    }

    /** Completes the settings of a connector file. A connector without a name gets that of its file. */
    static DeclaredConnector of(
            Path file, Map<String, String> settings, Map<String, Integer> lines, TargetState initialState) {
        String name = settings.getOrDefault(
                        "name", String.valueOf(file.getFileName()).replaceFirst("\\.[^.]*$", ""))
                .strip();
        Map<String, String> config = new LinkedHashMap<>(settings);
        config.put("name", name);
        var connector = new DeclaredConnector(
                name, name, Collections.unmodifiableMap(config), initialState, file, 1, Map.copyOf(lines), Map.of());

        if (!config.containsKey("connector.class")) {
            Optional<String> near = NearestName.of("connector.class", config.keySet());
            throw new PipelineException(connector.where(near.orElse("")) + ": connector.class is missing: "
                    + near.map(key -> "correct the name of " + key).orElse("name the plugin to run"));
        }
        return connector;
    }
}
