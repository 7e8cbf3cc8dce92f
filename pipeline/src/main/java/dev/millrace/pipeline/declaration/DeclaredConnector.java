package dev.millrace.pipeline.declaration;

import dev.millrace.connect.deploy.Diagnostic;
import dev.millrace.connect.plan.TargetState;
import dev.millrace.pipeline.PipelineException;
import dev.millrace.rows.NearestName;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.Term;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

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

    public DeclaredConnector {
        // No URL can address these names.
        if (name.strip().matches("\\.{0,2}")) {
            throw PipelineException.at(
                    Term.line(file, lines.getOrDefault("name", line)),
                    "no connector can be called '" + name + "': choose another name");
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

    /** Returns the line that a problem is about. A column that it names may be an item of its setting. */
    public int lineOf(Diagnostic problem) {
        return lineOf(subject(problem));
    }

    /** Returns a problem; in the short form, with the key that the user typed in place of the setting. */
    public Problem describe(Diagnostic found) {
        String key = keys.get(subject(found));
        // A missing key has the line of the key that needs it. The problem names the missing one.
        boolean isMissing = key != null && !key.contains(".config.") && "".equals(config.get(found.setting()));
        if (key == null || isMissing) {
            return found.problem();
        }
        boolean isDefault = key.equals("sources." + label) || key.equals("sinks." + label);
        return found.problem()
                .withText(Term.key(key).as(key), ": ", isDefault ? found.problem() : found.withoutSetting());
    }

    private String subject(Diagnostic found) {
        return found.problem().text().terms().stream()
                .map(term -> item(found.setting(), term.name()))
                .filter(keys::containsKey)
                .findFirst()
                .orElse(found.setting());
    }

    /** Returns the place of a setting as {@code file:line}. */
    public Term where(String setting) {
        return Term.line(file, lineOf(setting));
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
            throw PipelineException.at(
                    connector.where(near.orElse("")),
                    "connector.class is missing: "
                            + near.map(key -> "correct the name of " + key).orElse("name the plugin to run"));
        }
        return connector;
    }
}
