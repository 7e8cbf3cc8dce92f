package dev.millrace.rows.contract.end;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An entry of {@code sources:} or {@code sinks:} while it becomes the config of a connector. Keys, such as {@code url}, are the words of the
 * pipeline file, and settings are those of the connector. The settings under the entry's {@code config} have the last word.
 */
public interface EndDraft {

    ConnectorEnd end();

    /** Returns the single value of a key; null without one. */
    @Nullable
    String value(String key);

    /** Returns the items of a key that takes a list. */
    List<String> values(String key);

    /** Returns the entries of a key that takes a map, such as <code>headers: {Accept: text/plain}</code>. */
    Map<String, String> entries(String key);

    /** Returns whether a key is true. */
    boolean flag(String key);

    /** Returns the exception for a mistake at a key's line. {@code Text.format} fills the template of its cause and remedy. */
    RuntimeException error(String key, String template, Object... values);

    /** Returns the name for the only topic of a source. */
    String topic();

    /** Returns the beginning of the names for a source's topics, with a separator at the end. */
    String topicPrefix();

    /** Returns the topics that a sink reads, or that a configured source is known to write. */
    List<Topics> topics();

    /** Returns whether the entry writes or reads one of some topics. */
    default boolean uses(Topics others) {
        return topics().stream().anyMatch(others::overlaps);
    }

    /** Returns whether the input of a sink, or of a configured source, ends. */
    boolean inputEnds();

    /** Returns whether the end's own connector runs, with no transformation that could change a column. */
    boolean keepsColumns();

    /** Returns the fields that the entry's expressions and transformations read; {@code *} stands for any. */
    Set<String> fieldsRead();

    /** Returns the base of relative paths, on the workers. */
    Path directory();

    /** Returns the absolute form of a path in the entry's {@code path} or {@code url}. A reference to a config provider stays as it is. */
    String resolve(Path base, String path);

    /** Returns whether a folder may appear only with the data folder, which a run creates after its checks. */
    boolean comesWithDataFolder(Path folder);

    /** Sets a setting, unless the value is null. Its problems show at the key that {@link ConnectorEnd#keys} has for it. */
    void set(String setting, @Nullable String value);

    /** Sets a setting whose problems show at this key. */
    void set(String setting, @Nullable String value, String key);

    /** Adds an item to a list setting, unless it is there. The path leads to its line, such as {@code "tables", "0"}. */
    void add(String setting, String item, String... path);

    /** Returns the value of a setting; empty without one. */
    String get(String setting);

    /** Returns whether the entry's {@code config} has one of these settings. */
    boolean isGiven(String... settings);

    /** Returns all settings so far. */
    Map<String, String> config();

    default boolean has(Trait trait) {
        return end().traits(config()).contains(trait);
    }
}
