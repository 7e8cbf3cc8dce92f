package dev.millrace.connector.csv;

import dev.millrace.connector.csv.source.CsvFile;
import dev.millrace.connector.csv.source.TaskShare;
import dev.millrace.connector.csv.source.TopicTypes;
import dev.millrace.connector.csv.source.config.CsvSourceConfig;
import dev.millrace.connector.csv.source.config.InputFiles;
import dev.millrace.connector.csv.source.config.Settings;
import dev.millrace.connector.csv.source.offset.FilePosition;
import dev.millrace.connector.values.SettingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.ExactlyOnceSupport;
import org.apache.kafka.connect.source.SourceConnector;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads rows of CSV files as records. Each file is a source partition, read by one task. Its source offset has the byte
 * after the row, so that a task can continue there after any stop.
 */
public final class CsvSourceConnector extends SourceConnector {

    private static final Logger LOG = LoggerFactory.getLogger(CsvSourceConnector.class);

    static final String VERSION =
            Objects.requireNonNullElse(CsvSourceConnector.class.getPackage().getImplementationVersion(), "dev");

    private Map<String, String> properties = Map.of();
    private boolean movesFiles;

    @Override
    public String version() {
        return VERSION;
    }

    @Override
    public Class<? extends Task> taskClass() {
        // Only the started connector's answer matters. Reports about each record take memory, so others go without.
        return movesFiles ? FileMovingTask.class : CsvSourceTask.class;
    }

    /** Returns the settings. Their validation includes {@code field.NAME.*}, whose names depend on the config. */
    @Override
    public ConfigDef config() {
        return new ConfigDef(Settings.definition(Map.of())) {
            @Override
            public List<ConfigValue> validate(Map<String, String> settings) {
                return Settings.definition(settings).validate(settings);
            }
        };
    }

    /** Checks the settings and the files: whether there are any, and whether they have the required columns. */
    @Override
    public Config validate(Map<String, String> settings) {
        List<ConfigValue> values = new ArrayList<>(Settings.definition(settings).validate(settings));
        if (values.stream().allMatch(value -> value.errorMessages().isEmpty())) {
            try {
                CsvSourceConfig config = check(settings);
                if (config.follow() && config.requiresColumns()) {
                    // Older files may have been read with other settings.
                    input(config).listPresent().stream()
                            .reduce((older, last) -> last)
                            .ifPresent(file -> open(file, config));
                }
            } catch (SettingException e) {
                noteError(values, e.setting(), e.getMessage());
            } catch (ConfigException | ConnectException e) {
                noteError(values, Settings.INPUT_PATH, e.getMessage());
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
        movesFiles = check(settings).cleanup().isOn();
        properties = Map.copyOf(settings);
    }

    @Override
    public List<Map<String, String>> taskConfigs(int maxTasks) {
        CsvSourceConfig config = new CsvSourceConfig(properties);
        List<Path> files = config.follow() ? List.of() : input(config).list();
        List<Map<String, String>> shares = config.follow()
                ? TaskShare.ofUnknown(maxTasks)
                : files.isEmpty()
                        // An earlier run has moved them all. The task ends at once.
                        ? TaskShare.ofUnknown(1)
                        : TaskShare.ofKnown(files, CsvSourceConnector::size, maxTasks);
        return shares.stream()
                .map(share -> {
                    Map<String, String> settings = new HashMap<>(properties);
                    settings.putAll(share);
                    return settings;
                })
                .toList();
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
                FilePosition.ofOffset(offset);
            } catch (IllegalArgumentException e) {
                throw new ConnectException(partition.get(FilePosition.FILE) + ": " + e.getMessage(), e);
            }
        });
        return true;
    }

    private static CsvSourceConfig check(Map<String, String> settings) {
        CsvSourceConfig config = new CsvSourceConfig(settings);
        config.cleanup().requireFolders();
        if (config.follow()) {
            input(config).listPresent();
            return config;
        }
        Set<String> columns = new LinkedHashSet<>();
        input(config).list().forEach(file -> columns.addAll(open(file, config)));
        config.requireFieldsAmong(List.copyOf(columns));
        return config;
    }

    /** Returns the columns of a file that have a detected type. */
    private static List<String> open(Path file, CsvSourceConfig config) {
        try (CsvFile opened = CsvFile.open(file, config, null, TopicTypes.ofFirstRows())) {
            return opened.types().keySet().stream().sorted().toList();
        } catch (IOException e) {
            throw new SettingException(Settings.INPUT_PATH, "can't read " + file + ": " + e);
        } catch (KafkaException e) {
            if (config.cleanup().failed() == null) {
                throw e;
            }
            LOG.warn("will be set aside: file={} error={}", file, e.getMessage());
            return List.of();
        }
    }

    private static InputFiles input(CsvSourceConfig config) {
        return InputFiles.of(config, Clock.systemUTC());
    }

    private static long size(Path file) {
        try {
            return Files.size(file);
        } catch (IOException e) {
            throw new UncheckedIOException("can't tell the size of " + file, e);
        }
    }

    private static void noteError(List<ConfigValue> values, String setting, @Nullable String message) {
        String text = String.valueOf(message);
        for (ConfigValue value : values) {
            if (value.name().equals(setting)) {
                value.addErrorMessage(text);
                return;
            }
        }
        ConfigValue unknown = new ConfigValue(setting);
        unknown.addErrorMessage(text);
        values.add(unknown);
    }
}
