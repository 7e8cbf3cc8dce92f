package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.source.offset.FilePosition;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.Table;
import dev.millrace.rows.contract.TableSource;
import dev.millrace.rows.contract.problem.Problem;
import dev.millrace.rows.contract.problem.RefusedConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;

/**
 * Reads rows of files as records. Each file, or a task's ranges of it, is a source partition. Its source offset has the position
 * after the row, so that a task can continue there after any stop.
 */
public abstract class FileSourceConnector extends SourceConnector implements TableSource {

    private Map<String, String> properties = Map.of();
    private boolean movesFiles;

    /** Returns the settings, including those whose names depend on the config. */
    protected abstract ConfigDef definition(Map<String, String> settings);

    protected abstract SourceFormat format(Map<String, String> settings);

    /** @param movesFiles whether the task must pass the worker's commits on to its base class */
    protected abstract Class<? extends FileSourceTask> task(boolean movesFiles);

    /** @throws IllegalArgumentException when the format's own entries of an altered offset are invalid */
    protected void checkFormatState(Map<String, Object> formatState) {}

    @Override
    public Class<? extends Task> taskClass() {
        // Only the started connector's answer matters. Reports about each record take memory, so others go without.
        return task(movesFiles);
    }

    /** Returns the settings. Their validation includes {@code field.NAME.*}, whose names depend on the config. */
    @Override
    public ConfigDef config() {
        return new ConfigDef(definition(Map.of())) {
            @Override
            public List<ConfigValue> validate(Map<String, String> settings) {
                return definition(settings).validate(settings);
            }
        };
    }

    /** Checks the settings and the files: whether there are any, and whether they have the required columns. */
    @Override
    public Config validate(Map<String, String> settings) {
        List<ConfigValue> values = new ArrayList<>(definition(settings).validate(settings));
        if (values.stream().allMatch(value -> value.errorMessages().isEmpty())) {
            try (InputCheck input = new InputCheck(format(settings))) {
                input.validate();
            } catch (SettingException e) {
                return refused(values, e.setting(), Problem.from(e));
            } catch (ConfigException | ConnectException e) {
                return refused(values, FileSettings.INPUT_PATH, Problem.from(e));
            }
        }
        return new Config(values);
    }

    /**
     * Checks the settings.
     *
     * @throws org.apache.kafka.common.KafkaException in one line, when the connector can't work with them
     */
    @Override
    public void start(Map<String, String> settings) {
        try (InputCheck input = new InputCheck(format(settings))) {
            movesFiles = input.config().cleanup().isOn();
            input.checkForStart();
        }
        properties = Map.copyOf(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        return shares(maxTasks).stream()
                .map(share -> {
                    Map<String, String> settings = new HashMap<>(properties);
                    settings.putAll(share);
                    return settings;
                })
                .toList();
    }

    private List<Map<String, String>> shares(int maxTasks) {
        try (InputCheck input = new InputCheck(format(properties))) {
            if (input.config().follow()
                    || input.config().isMirror()
                    || input.config().sharesFiles()) {
                return TaskShare.ofUnknown(maxTasks);
            }
            List<FileLook> files = input.looks();
            // Without files, an earlier run has moved them all. The task ends at once.
            return files.isEmpty() ? TaskShare.ofUnknown(1) : TaskShare.ofKnown(files, maxTasks);
        }
    }

    @Override
    public List<Table> describe(Map<String, String> settings) {
        try (InputCheck input = new InputCheck(format(settings))) {
            return input.describe();
        }
    }

    @Override
    public void stop() {}

    @Override
    public ExactlyOnceSupport exactlyOnceSupport(Map<String, String> settings) {
        return ExactlyOnceSupport.SUPPORTED;
    }

    /** Accepts removed offsets and earlier stored ones. Any other offset could be the middle of a row. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<Map<String, ?>, Map<String, ?>> offsets) {
        offsets.forEach((partition, offset) -> {
            if (partition.size() != 1 || !(partition.get(FilePosition.FILE) instanceof String)) {
                throw new ConnectException(
                        "a partition is {\"file\": \"#0\"}, or {\"file\": PATH}, as the connector's offsets list it; not "
                                + partition);
            }
            try {
                FilePosition position = FilePosition.ofOffset(offset);
                if (position != null) {
                    checkFormatState(position.formatState());
                }
            } catch (IllegalArgumentException e) {
                throw new ConnectException(partition.get(FilePosition.FILE) + ": " + e.getMessage(), e);
            }
        });
        return true;
    }

    private static Config refused(List<ConfigValue> values, String setting, Problem problem) {
        if (values.stream().noneMatch(value -> value.name().equals(setting))) {
            values.add(new ConfigValue(setting));
        }
        values.stream()
                .filter(value -> value.name().equals(setting))
                .forEach(value -> value.addErrorMessage(problem.toString()));
        return new RefusedConfig(values, problem);
    }

    @Override
    public Optional<Map<String, String>> settingsToReread(Map<String, String> settings) {
        try (InputCheck input = new InputCheck(format(settings))) {
            Map<String, String> reading = new HashMap<>(settings);
            reading.keySet().removeAll(Set.of("error.path", "processing.file.extension"));
            return input.config().cleanup().isOn() ? Optional.empty() : Optional.of(reading);
        }
    }
}
