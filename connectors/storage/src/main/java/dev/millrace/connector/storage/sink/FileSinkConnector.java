package dev.millrace.connector.storage.sink;

import dev.millrace.connector.storage.store.Manifest;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.connector.support.CheckedSink;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.TableSink;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes records to files, each record once. */
public abstract class FileSinkConnector extends CheckedSink implements TableSink {

    private static final Logger LOG = LoggerFactory.getLogger(FileSinkConnector.class);

    /** Reads the settings of the format. */
    protected abstract SinkFormat format(Map<String, String> settings);

    /** Returns the setting at which a problem of the folder is shown. */
    protected String outputSetting() {
        return SinkSettings.OUTPUT_PATH;
    }

    @Override
    public Config validate(Map<String, String> settings) {
        return SettingException.validate(config(), settings, all -> check(all, true));
    }

    /** An unavailable store passes, since the tasks wait for it. */
    @Override
    protected Map<String, String> checked(Map<String, String> settings) {
        check(settings, false);
        return settings;
    }

    private void check(Map<String, String> settings, boolean needsStore) {
        try (SinkConfig config = format(settings).config()) {
            config.checkOutput();
        } catch (IOException e) {
            if (needsStore || !(e instanceof UnavailableException)) {
                throw new SettingException(outputSetting(), e.toString());
            }
            LOG.info("The output is not checked: {}", e.getMessage());
        }
    }

    /** Moves the offsets in the manifests, too. */
    @Override
    public boolean alterOffsets(Map<String, String> settings, Map<TopicPartition, Long> offsets) {
        try (SinkConfig config = format(settings).config()) {
            offsets.forEach((partition, offset) -> {
                try {
                    new ManifestFile(config, partition).reset(offset == null ? 0 : offset);
                } catch (IOException e) {
                    throw config.output().explain(e);
                }
            });
        }
        return true;
    }

    @Override
    public Function<SinkRecord, @Nullable Object> recordIdentity(Map<String, String> settings) {
        try (SinkConfig config = format(settings).config()) {
            return record -> config.isTable(record.originalTopic()) ? record.key() : null;
        }
    }

    /** A source may have lost the rows of old files, so a purge makes no further file replaceable. */
    @Override
    public List<String> endTopics(Map<String, String> settings, Consumer<Predicate<SinkRecord>> records) {
        try (SinkConfig config = format(settings).config()) {
            boolean leavesFiles = false;
            for (TopicPartition partition : ManifestFile.list(config)) {
                boolean replaces = config.replacesFiles() || config.isTable(partition.topic());
                leavesFiles |= !new ManifestFile(config, partition, partition.topic())
                        .endTopic(Manifest::purged)
                        .lastingFiles(replaces)
                        .isEmpty();
            }
            return leavesFiles ? List.of("its files stay: move them away before a new apply") : List.of();
        } catch (IOException e) {
            throw new ConnectException(e);
        }
    }
}
