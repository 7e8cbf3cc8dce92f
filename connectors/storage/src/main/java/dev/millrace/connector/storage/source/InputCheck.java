package dev.millrace.connector.storage.source;

import dev.millrace.connector.storage.source.config.FileSettings;
import dev.millrace.connector.storage.source.config.InputFiles;
import dev.millrace.connector.storage.source.config.SourceConfig;
import dev.millrace.connector.storage.source.file.FileMetadata;
import dev.millrace.connector.storage.source.format.RecordShape;
import dev.millrace.connector.storage.source.format.SourceFile;
import dev.millrace.connector.storage.source.format.SourceFormat;
import dev.millrace.connector.storage.store.FileLook;
import dev.millrace.connector.storage.store.Location;
import dev.millrace.connector.storage.store.UnavailableException;
import dev.millrace.connector.support.SettingException;
import dev.millrace.rows.contract.Table;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.util.List;
import java.util.Objects;
import java.util.zip.ZipException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.connect.errors.RetriableException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connector's look at its input. An unavailable store causes a {@link RetriableException}. */
final class InputCheck implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(InputCheck.class);

    /** Each check takes two requests or more, and a validation has a timeout. */
    private static final int REMOTE_FILES_MAX = 20;

    private final SourceFormat format;
    private final InputFiles input;

    InputCheck(SourceFormat format) {
        this.format = format;
        config().cleanup().requireFolders();
        this.input = new InputFiles(config(), Clock.systemUTC());
    }

    SourceConfig config() {
        return format.config();
    }

    void validate() {
        List<Location> files = list();
        if (!config().follow()) {
            checkAll(files);
        } else if (format.requiresFields() && !files.isEmpty()) {
            check(files.get(files.size() - 1)); // Older files may have been read with other settings.
        }
    }

    /** Passes while the store is unavailable, since Kafka Connect does not start a failed connector again. */
    void checkForStart() {
        try {
            List<Location> files = list();
            if (!config().follow()) {
                checkAll(files);
            }
        } catch (RetriableException e) {
            LOG.info("The input is not checked: {}", e.getMessage());
        }
    }

    List<Table> describe() {
        try {
            List<Location> files = list();
            RecordShape shape = files.isEmpty() ? null : format.describe(files);
            if (shape == null) {
                return List.of();
            }
            Table table = new Table(config().topic(), shape.keySchema(), shape.valueSchema());
            if (config().hasMetadataHeaders()) {
                new FileMetadata(files.get(0).look())
                        .headers(1, 1)
                        .forEach(table.record().headers()::add);
            }
            return List.of(table.withUntyped(format.untypedFields()));
        } catch (IOException e) {
            throw failure(config().inputPath(), e);
        } catch (UncheckedIOException e) {
            throw failure(config().inputPath(), Objects.requireNonNull(e.getCause()));
        }
    }

    List<FileLook> looks() {
        try {
            return FileRegister.looks(list());
        } catch (IOException e) {
            throw failure(config().inputPath(), e);
        }
    }

    private List<Location> list() {
        try {
            return config().follow() ? input.listPresent() : input.list();
        } catch (UncheckedIOException e) {
            throw failure(config().inputPath(), Objects.requireNonNull(e.getCause()));
        }
    }

    private void checkAll(List<Location> files) {
        int remote = 0;
        for (Location file : files) {
            if (file.isRemote() && ++remote > REMOTE_FILES_MAX) {
                return;
            }
            check(file);
        }
        format.onAllChecked();
    }

    private void check(Location file) {
        try (SourceFile opened = SourceFile.open(file, config())) {
            format.check(opened);
        } catch (EOFException | ZipException e) {
            onUnreadable(file, OpenFile.damaged(file, e));
        } catch (IOException e) {
            throw failure(file.toString(), e);
        } catch (KafkaException e) {
            onUnreadable(file, e);
        }
    }

    private void onUnreadable(Location file, KafkaException failure) {
        if (config().cleanup().failed() == null) {
            throw failure;
        }
        LOG.warn("will be set aside: file={} error={}", file, failure.getMessage());
    }

    private static KafkaException failure(String subject, IOException cause) {
        return cause instanceof UnavailableException
                ? new RetriableException(cause.getMessage(), cause)
                : new SettingException(FileSettings.INPUT_PATH, "can't read " + subject + ": " + cause);
    }

    @Override
    public void close() {
        config().stores().close();
    }
}
